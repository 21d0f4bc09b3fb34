/**
 * The state and steps of importing a Compose stack in the Open dialog: read a source, choose one of its stacks, review
 * the plan, and open it. A step that returns false has opened nothing yet.
 */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { type ImportRequest, isOverrideName } from '../../../protocol/import.ts';
import type { ImportPlan } from '../../../protocol/worker-messages.ts';
import { applyRequestedView } from '../../actions/requested-view.ts';
import type { ReadFiles } from '../../components/read-files.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';
import { allowPageScripts } from '../../state/page-scripts.ts';
import { servedSession } from '../../state/server-connection.ts';
import { noteLinkedStack } from '../../state/sharing-choice.ts';
import type { Choices } from './assumption-list.tsx';
import { fetchStack } from './fetch-stack.ts';
import { notesOf, openPlan, readPlan } from './open-plan.ts';
import {
  type Answer,
  askQuestion,
  cancelOpenStep,
  enterOpenText,
  runOpenStep,
  showOpenProgress,
} from './open-state.ts';

/** Files that were chosen, dropped or fetched. */
export interface Source {
  files: Readonly<Record<string, string>>;
  name?: string;
  dependencies?: ImportRequest['dependencies'];
  /** Each stack's files, in the order of `docker stack deploy -c`. Empty: the importer finds them. */
  stacks: readonly (readonly string[])[];
  skipped?: readonly string[];
  unread?: readonly string[];
  host?: string;
  /** The other things that a project's folder can be opened as, and the label of the link to them. */
  alternatives?: { label: string; answers: readonly Answer[] };
}

interface ImportState {
  text: string;
  source: Source | null;
  /** The index in `source.stacks`. Null if that is empty. */
  stack: number | null;
  /** Whether the stack's further files are merged into its first. */
  merges: boolean;
  /** Null until the user changes the name. */
  stackName: string | null;
  /** The user's choice of a Dockerfile, by service. */
  dockerfiles: Choices;
  plan: ImportPlan | null;
  choices: Choices;
}

const NO_PLAN = { plan: null, choices: {} };
const EMPTY_STATE: ImportState = {
  ...NO_PLAN,
  text: '',
  source: null,
  stack: null,
  merges: true,
  stackName: null,
  dockerfiles: {},
};

export const useImport = create<ImportState>()(() => EMPTY_STATE);
const { getState: get, setState: set } = useImport;

useDialog.subscribe(({ dialog }, before) => {
  if (before.dialog !== 'open' || dialog === 'open') return;
  cancelImport();
  forgetSource();
});

/** Cancels the import, and removes `?stack=` from the URL, so that a reload continues what the user does next. */
export function cancelImport(): void {
  cancelOpenStep();
  const page = new URL(location.href);
  if (!page.searchParams.has('stack')) return;
  page.search = page.search
    .slice(1)
    .split('&')
    .filter((part) => !/^stack(_name)?(=|$)/.test(part))
    .join('&');
  history.replaceState(history.state, '', page);
}

export function forgetSource(): void {
  cancelOpenStep();
  set(EMPTY_STATE);
}

/** Returns to the dialog's first page. Its text stays. */
export function backToOpen(): void {
  forgetSource();
  openDialog('open');
}

function buildRequest(): ImportRequest {
  const { text, source, stack, merges, stackName, dockerfiles, choices } = get();
  const stackFiles = stack === null ? undefined : source?.stacks[stack]?.slice(0, merges ? undefined : 1);
  return {
    choices,
    dockerfiles,
    mergesOverride: merges,
    ...(stackName !== null && { stackName: stackName.trim() }),
    ...(source && { files: source.files, onlyUsed: true }),
    ...(source?.unread && { unread: source.unread }),
    ...(source?.dependencies && { dependencies: source.dependencies }),
    ...(source?.name && { name: source.name }),
    ...(stackFiles ? { stackFiles } : { text }),
  };
}

async function planImport(signal: AbortSignal): Promise<ImportPlan> {
  set(NO_PLAN);
  showOpenProgress(t`Trying it on a separate cluster…`);
  const plan = await readPlan(buildRequest());
  signal.throwIfAborted();
  return plan;
}

async function openImport(plan: ImportPlan, seenNotes: readonly string[] | null): Promise<void> {
  const host = get().source?.host;
  await openPlan(plan, seenNotes, host);
  // The user has chosen these files, unless they were fetched.
  if (host === undefined) allowPageScripts();
  closeDialog();
}

function showReview(plan: ImportPlan): false {
  set({ plan });
  return false;
}

/** Imports pasted text. It opens without a review if there is nothing to report or to choose. */
export async function importText(text: string, signal: AbortSignal): Promise<unknown> {
  set({ text });
  const plan = await planImport(signal);
  const hasChoices = plan.needsName || plan.start.imported?.assumptions.length;
  return plan.notes.length > 0 || hasChoices ? showReview(plan) : openImport(plan, []);
}

/** Imports files. `text` is empty, or a pasted stack file that needs them, or a description of their swarm. */
export async function importFiles(
  read: ReadFiles & Pick<Source, 'alternatives'>,
  text: string,
  signal: AbortSignal,
): Promise<false> {
  const list = read.skipped.join('; ');
  if (Object.keys(read.files).length === 0) throw new Error(t`Skipped: ${list}.`);
  set({ text, source: { ...read, stacks: [] }, stack: null, merges: false });
  const plan = await planImport(signal);
  const stacks = plan.candidates ?? [];
  const { stackFiles = [] } = plan.start.imported ?? {};
  const stack = stacks.findIndex((paths) => stackFiles.every((path, at) => path === paths[at]));
  set({ source: { ...read, stacks }, stack: stack < 0 ? null : stack, merges: stackFiles.length > 1 });
  return showReview(plan);
}

const reviewAgain = (): Promise<void> => runOpenStep('', (signal) => planImport(signal).then(showReview));

export const renameStack = (stackName: string): void => set({ stackName });
export const chooseAssumptions = (choices: Choices): void => set({ choices });

/** Chooses one of the source's stacks. Its further files are merged, unless an override file is among them. */
export function chooseStack(stack: number): Promise<void> {
  set({ stack, dockerfiles: {}, merges: !get().source?.stacks[stack]?.slice(1).some(isOverrideName) });
  return reviewAgain();
}

export function chooseMerging(merges: boolean): Promise<void> {
  set({ merges, dockerfiles: {} });
  return reviewAgain();
}

/** An empty path leaves the service unbuilt. The review stays meanwhile, and as it was if the choice is refused. */
export function chooseDockerfile(service: string, path: string): Promise<void> {
  const dockerfiles = { ...get().dockerfiles, [service]: path };
  return runOpenStep(t`Trying it on a separate cluster…`, async (signal) => {
    const plan = await readPlan({ ...buildRequest(), choices: {}, dockerfiles });
    signal.throwIfAborted();
    set({ dockerfiles });
    return showReview(plan);
  });
}

/** Leaves the review for what else the folder can be opened as. */
export function openAlternative(): void {
  const { answers } = get().source!.alternatives!;
  forgetSource();
  if (answers.length > 1) askQuestion(t`What do you want to open?`, answers);
  else void runOpenStep(t`Loading…`, answers[0]!.step);
}

async function fetchAndReview(addresses: readonly string[], name: string | null, signal: AbortSignal) {
  set(EMPTY_STATE);
  const { stackFiles, ...fetched } = await fetchStack(addresses, location.href, signal);
  signal.throwIfAborted();
  set({ source: { ...fetched, name: name || fetched.name, stacks: [stackFiles] }, stack: 0 });
  return planImport(signal);
}

export const importAddresses = (addresses: readonly string[], signal: AbortSignal): Promise<false> =>
  fetchAndReview(addresses, null, signal).then(showReview);

/**
 * Imports what `?stack=` names, if anything. It opens without a review, because the cluster that it replaces is
 * autosaved. A served cluster is not, and others may be using it.
 */
export async function importLinkedStack(): Promise<void> {
  const { search } = location;
  const wanted = new URLSearchParams(search);
  // A query string decodes a plus in the address as a space.
  const addresses = wanted.getAll('stack').map((address) => address.trim().replaceAll(' ', '+'));
  if (addresses.length === 0) return;
  enterOpenText(addresses.join(' '));
  await runOpenStep(t`Fetching the stack…`, async (signal) => {
    const plan = await fetchAndReview(addresses, wanted.get('stack_name'), signal);
    if (servedSession() !== null) return showReview(plan);
    await openImport(plan, null);
    noteLinkedStack();
    return applyRequestedView(search);
  });
}

export const confirmImport = (plan: ImportPlan): Promise<void> =>
  runOpenStep(t`Importing…`, async (signal) => {
    const { choices, stackName } = get();
    const chosen = Object.keys(choices).length > 0 || stackName !== null ? await readPlan(buildRequest()) : plan;
    signal.throwIfAborted();
    await openImport(chosen, notesOf(plan));
  });
