/** Stores the checklist: the five promises of the stack that was deployed last. `actions/checklist.ts` fills it in. */
import { create } from 'zustand';
import {
  type Breach,
  type Checklist,
  goalOf,
  type PromiseId,
  type PromiseVerdict,
  type Remedies,
} from '../../protocol/checklist.ts';
import type { Micros } from '../../protocol/events.ts';
import { homePath } from '../../protocol/host-files.ts';
import { nameIn, textOf, useWorkspace, type WorkspaceState } from './workspace.ts';

/** What the caption says about the checklist. */
export interface Announcement {
  headline: string;
  lead: string;
  /** The virtual time at which it became news. */
  at: Micros;
  /** The experiment that Watch it plays. */
  experiment: string | null;
  /** No promise is broken. */
  isSuccess?: true;
}

export interface ChecklistState {
  /** Null until the first experiment has ended. */
  checklist: Checklist | null;
  isRunning: boolean;
  /** The same deployment is judged again because the cluster has changed. The caption then tells of that change first. */
  isRenewal: boolean;
  /** Why the test, or the last action, failed. May be empty. */
  error: string;
  /** The promise that the user has picked in place of the goal. */
  chosen: PromiseId | null;
  /** `whyNone` is absent while more are being tried. */
  remedies: Partial<Record<PromiseId, Pick<Remedies, 'remedies'> & Partial<Remedies>>>;
  /** Null unless the row is shown. */
  announcement: Announcement | null;
  /** The branch that plays an experiment, which is null while it is prepared, and the one to return to. */
  watched: { branch: number | null; from: number } | null;
}

const EMPTY = { checklist: null, error: '', chosen: null, remedies: {}, announcement: null, watched: null };

export const useChecklist = create<ChecklistState>()(() => ({ ...EMPTY, isRunning: false, isRenewal: false }));
const set = useChecklist.setState;

/** Returns the promise that the caption and the remedies are about. */
export const shownVerdict = ({ checklist, chosen }: ChecklistState): PromiseVerdict | undefined =>
  checklist?.verdicts.find(({ id }) => id === chosen) ?? (checklist ? goalOf(checklist) : undefined);

export const resetChecklist = (isRunning: boolean, isRenewal = false): void => set({ ...EMPTY, isRunning, isRenewal });
export const resumeChecklistRun = (): void => set({ isRunning: true });

const breachIn = (checklist: Checklist | null, promise: string): string | undefined =>
  JSON.stringify(checklist?.verdicts.find(({ id }) => id === promise)?.breach);

/** Keeps the remedies of the promises that are still broken in the same way. */
export function showVerdicts(checklist: Checklist): void {
  set(({ checklist: old, remedies }) => ({
    checklist,
    remedies: Object.fromEntries(
      Object.entries(remedies).filter(([id]) => breachIn(old, id) === breachIn(checklist, id)),
    ),
  }));
}

/** Returns the breach whose cause the editor marks: the first, unless the user has asked for another. */
export const markedBreach = (state: ChecklistState): Breach | undefined =>
  shownVerdict(state)?.breach ?? (state.checklist ? goalOf(state.checklist)?.breach : undefined);

/** Returns a file of the tested project that the editor now has with another text, or no longer has. */
export function editedFile({ checklist }: ChecklistState, workspace: WorkspaceState): string | undefined {
  if (checklist?.host !== workspace.host) return undefined;
  return Object.entries(checklist.project).flatMap(([file, text]) => {
    const name = nameIn(workspace.folder, homePath(file));
    if (name === null) return [];
    const isEdited = Object.hasOwn(workspace.files, name)
      ? !isSameText(textOf(workspace, name), text)
      : workspace.goneFiles.includes(name);
    return isEdited ? name : [];
  })[0];
}

export const isSameText = (a: string, b: string): boolean =>
  a === b || a.replace(/\r\n?/g, '\n') === b.replace(/\r\n?/g, '\n');

export function useEditedFile(): string | undefined {
  const state = useChecklist();
  return useWorkspace((workspace) => editedFile(state, workspace));
}

export const endChecklistRun = (): void => set({ isRunning: false });
export const setChecklistError = (error: string): void => set({ error });
export const choosePromise = (chosen: PromiseId): void => set({ chosen, error: '', isRenewal: false });
export const announce = (announcement: Announcement | null): void => set({ announcement });
export const noteWatchedBreach = (watched: ChecklistState['watched']): void => set({ watched });

export function noteRemedies(promise: PromiseId, found: ChecklistState['remedies'][PromiseId]): void {
  set(({ remedies }) => ({ remedies: { ...remedies, [promise]: found } }));
}
