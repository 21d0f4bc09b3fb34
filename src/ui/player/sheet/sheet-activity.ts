/**
 * Makes a lab sheet (a runnable Markdown tutorial) the page's activity: starts it on new hosts, or resumes the user's
 * autosaved work on it and updates the text. A sheet that cannot be read leaves the current cluster as it is.
 * `ends` holds the last result of each part (a runnable block). `moment` is set for a sheet that came in a shared link
 * or session file, and is the digest of that.
 */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { MAX_LESSON } from '../../../course/format/lesson-schema.ts';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import type { SheetDocument } from '../../../course/sheets/sheet.ts';
import { scenarioOfSheet, setupProblem } from '../../../course/sheets/sheet-scenario.ts';
import type { AutosaveSummary, SavedView } from '../../../protocol/autosave.ts';
import { LACK_KINDS } from '../../../protocol/sheet-trial.ts';
import { fetchLinked } from '../../actions/fetch-text.ts';
import { fileAddress } from '../../actions/file-address.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { markActivityReady, setActivityTitle, showActivityNote, useActivity } from '../../state/activity/activity.ts';
import { findSavedWork } from '../../state/activity/find-saved-work.ts';
import type { ActivityOf } from '../../state/activity/record.ts';
import {
  atActivityEnd,
  duringActivity,
  enterActivity,
  leaveActivity,
  resumeWork,
} from '../../state/activity/switching.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog, openDialog } from '../../state/dialog.ts';
import { expandPanel } from '../../state/dock.ts';
import { listAutosaves, noteUserWork } from '../../state/stored-work.ts';
import { loadScenario } from '../../state/worker-client.ts';
import { newSheet } from './new-sheet.ts';
import { revisedSheet } from './revised-sheet.ts';
import { readSavedSheet, type SavedSheet } from './saved-sheet.ts';
import {
  loadSheet,
  type ParsedSheet,
  reviseSheet,
  type SheetState,
  savedDetails,
  sheetTitle,
  unloadSheet,
  useSheet,
} from './sheet-store.ts';

/** Parses a sheet. Throws a message for the user if it cannot run on this page or its setup is invalid. */
export function parseSheet(saved: SavedSheet): ParsedSheet {
  if (!hasCapability('scenarios'))
    throw new Error(t`This page watches a real swarm. Lab sheets open only in the simulator.`);
  const setup = saved.document.setup ?? saved.document.begun;
  const problem = setup && setupProblem(setup);
  if (problem) throw new Error(problem);
  return { saved, sheet: readSheet(saved.document) };
}

export function showSheet(open: ParsedSheet, ends: SheetState['ends'] = {}): void {
  atActivityEnd(() => void unloadSheet());
  loadSheet(open, ends);
  expandPanel('lesson');
  setActivityTitle(sheetTitle(open.sheet));
  markActivityReady({ details: savedDetails(useSheet.getState()) });
}

export function reportSheetFailure({ message }: Pick<Error, 'message'>): void {
  openDialog('open', message);
}

export const workOnSheet = (
  { saved, sheet }: ParsedSheet,
  stored: readonly AutosaveSummary[],
): AutosaveSummary | null =>
  findSavedWork(
    { kind: 'sheet', address: saved.address, text: saved.document.source, title: sheetTitle(sheet) },
    stored,
  );

/** Resumes the user's work on a sheet, or else starts it. Rejects with a message for the user. */
export function openSheet(saved: SavedSheet): Promise<void> {
  return duringActivity(async (signal) => {
    const work = workOnSheet(parseSheet(saved), await unlessAborted(signal, listAutosaves()));
    return work ? resumeSheet(work, saved, () => beginSheet(saved)) : beginSheet(saved);
  });
}

/** Resumes saved work, and updates its text to the `latest` version. `start` begins afresh instead. */
export async function resumeSheet(
  work: AutosaveSummary,
  latest: SavedSheet,
  start: () => Promise<unknown>,
): Promise<void> {
  const begin = (): Promise<unknown> => start().catch(reportSheetFailure);
  const resumed = { begin, startOver: begin };
  closeDialog();
  await resumeWork(work, resumed);
  if (useActivity.getState().resumed === resumed) updateToLatest(latest);
}

/** Gives the open sheet the text of its latest version. */
function updateToLatest({ document: latest }: SavedSheet): void {
  const { open: current, ends: currentEnds } = useSheet.getState();
  if (!current) return;
  const { document, ends } = revisedSheet(current.saved.document, currentEnds, latest);
  const open = parseSheet({ ...current.saved, document });
  const textOf = ({ source, pages = [] }: SheetDocument): string => source + pages.map((page) => page.source).join('');
  const isChanged = textOf(document) !== textOf(current.saved.document);
  reviseSheet(open, ends, isChanged);
  if (!isChanged) return;
  setActivityTitle(sheetTitle(open.sheet));
  showActivityNote(t`The sheet has changed. Your cluster is as you left it.`);
}

const showFetchFailedNote = (): void =>
  showActivityNote(t`The sheet could not be fetched, so this is your saved copy.`);

/** Starts the open sheet again, with the user's corrections, hosts and files. */
export async function restartSheet(saved: SavedSheet): Promise<void> {
  const { activity } = useActivity.getState();
  const { corrections, setup, folder, pages } = saved.document;
  await beginSheet(saved, activity.kind === 'sheet' ? activity.moment : undefined);
  if (setup || folder || pages || Object.keys(corrections).length > 0) noteUserWork();
}

/** Starts a sheet on new hosts, in a new entry of the browser's history. Rejects with a message for the user. */
async function beginSheet(saved: SavedSheet, moment?: string): Promise<void> {
  const keepsParts = Object.keys(saved.document.corrections).length > 0;
  const newParts = !keepsParts && { skippedRules: undefined };
  // Clears the placeholders' values, because one from another cluster, such as a container's id, would be wrong.
  const open = parseSheet({
    ...saved,
    document: { ...saved.document, values: {}, begun: undefined, ...newParts },
  });
  const title = sheetTitle(open.sheet);
  const start = { ...scenarioOfSheet(open.sheet, saved.document), title };
  closeDialog();
  const { ended } = enterActivity({ kind: 'sheet', address: saved.address, moment }, title);
  await duringActivity(async (signal) => {
    await unlessAborted(signal, ended);
    try {
      await unlessAborted(signal, loadScenario(start));
    } catch (error) {
      if (!signal.aborted) await leaveActivity({ isFailure: true });
      throw error;
    }
    useCluster.getState().setView('cluster');
    showSheet(open);
  });
}

async function fetchSheet(address: string, signal: AbortSignal): Promise<SavedSheet> {
  const { text, source } = await fetchLinked(address, location.href, MAX_LESSON, signal);
  return newSheet(text, { address: source.href }, signal);
}

/** Opens the user's own copy of a sheet that cannot be fetched. Resolves to false if there is none. */
export async function resumeSavedCopy(address: string, signal: AbortSignal, onFound?: () => void): Promise<boolean> {
  const { href } = fileAddress(address, location.href, 'README.md');
  const work = findSavedWork({ kind: 'sheet', address: href }, await unlessAborted(signal, listAutosaves()));
  if (!work) return false;
  onFound?.();
  const begin = (): Promise<void> => beginSheet(readSavedSheet(work.view.sheet)).catch(reportSheetFailure);
  void resumeWork(work, { begin, startOver: begin });
  showFetchFailedNote();
  return true;
}

const partResultSchema = v.object({
  failure: v.string(),
  serial: v.number(),
  next: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  note: v.optional(v.string()),
  lack: v.optional(v.object({ kind: v.picklist(LACK_KINDS), name: v.string() })),
  directory: v.optional(v.string()),
  deployed: v.optional(v.array(v.string())),
  trouble: v.optional(v.object({ id: v.string(), reason: v.string() })),
});
const partResultsSchema = v.record(v.string(), v.optional(partResultSchema));

/** Restores the sheet from `view`, the page state that was autosaved with the cluster, or else fetches it again. */
export async function runSheet(
  { address, moment }: ActivityOf<'sheet'>,
  view: SavedView | null,
  signal: AbortSignal,
): Promise<void> {
  try {
    const { resumed } = useActivity.getState();
    if (view?.sheet) {
      const ends = v.is(partResultsSchema, view.sheetEnds) ? view.sheetEnds : {};
      showSheet(parseSheet(readSavedSheet(view.sheet, Object.keys(ends).length > 0)), ends);
      // A reload gets the teacher's corrections. A shared sheet stays as it was shared.
      if (address && !moment && !resumed)
        void unlessAborted(signal, fetchSheet(address, signal))
          .then(updateToLatest)
          .catch(() => signal.aborted || showFetchFailedNote());
      return;
    }
    if (resumed) return void (await resumed.begin());
    if (!address)
      throw new Error(
        t`This address does not contain the lab sheet. Open its file, or ask for a link made with Share.`,
      );
    const saved = await unlessAborted(signal, fetchSheet(address, signal)).catch(async (error: unknown) =>
      (await resumeSavedCopy(address, signal)) ? null : Promise.reject(error),
    );
    if (saved) await openSheet(saved);
  } catch (error) {
    if (error !== signal.reason) reportSheetFailure(error as Error);
    if (!signal.aborted) await leaveActivity({ keepsCluster: view !== null, isFailure: true });
  }
}
