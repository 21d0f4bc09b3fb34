/** Stores the progress and outcome of opening saved work or a scenario, for the notices that report them. */
import { create } from 'zustand';
import type { SavedFile } from '../../protocol/autosave.ts';
import type { ReplayReport } from '../../protocol/replay.ts';
import type { AutosaveOutcome, OpeningWorld, SessionSource } from '../../protocol/worker-messages.ts';

/** A notice about autosaved sessions. */
export type AutosaveNotice =
  AutosaveOutcome | { is: 'history short' | 'history full' | 'beside newer' | 'new version' | 'updating' };

export interface SaveFailure {
  why: string;
  isFull?: boolean;
}

interface OpeningState {
  /** Set until all of this tab's work has been saved, whichever cluster is shown. */
  saveFailure: SaveFailure | null;
  /** The progress of the cluster that is loading, if any. */
  opening: OpeningWorld | null;
  /** The worker keeps trying to download code that it needs. */
  isWaitingForCode: boolean;
  autosaveNotice: AutosaveNotice | null;
  /** Time was paused because nobody had used the page for long. */
  wasUnattended: boolean;
  /** Set if the cluster that was just opened differs from what was saved, or may do so. */
  replay: ReplayReport | null;
  /** Set if a replay was cancelled. `source` is null if only its lesson or dialog can open it again. */
  cancelled: { source: SessionSource | null } | null;
  /** The `sessionNumber` of the cluster that has stayed on screen because saved work failed to open. */
  keptCluster: number | null;
  /** The files of the saved work that could not be opened. */
  rescuedFiles: readonly SavedFile[];
  /** Why a session could not be opened. */
  sessionFailure: string;
}

export const useOpening = create<OpeningState>()(() => ({
  saveFailure: null,
  opening: null,
  isWaitingForCode: false,
  autosaveNotice: null,
  wasUnattended: false,
  replay: null,
  cancelled: null,
  keptCluster: null,
  rescuedFiles: [],
  sessionFailure: '',
}));

/** Returns true while the page shows the progress of saved work that it opens. */
export const showsReplay = ({ opening } = useOpening.getState()): boolean =>
  opening?.from === 'session' || opening?.from === 'kept';

const set = useOpening.setState;

export const setOpeningProgress = (opening: OpeningWorld | null): void => set({ opening });
export const setWaitingForCode = (isWaitingForCode: boolean): void => set({ isWaitingForCode });
export const setSaveFailure = (saveFailure: SaveFailure | null): void => set({ saveFailure });
export const setSessionFailure = (sessionFailure: string): void => set({ sessionFailure });
export const setUnattended = (wasUnattended: boolean): void => set({ wasUnattended });

export function reportOpened(
  outcome: Pick<OpeningState, 'replay' | 'rescuedFiles' | 'cancelled' | 'keptCluster'>,
): void {
  set(outcome);
}

export const showAutosaveNotice = (autosaveNotice: AutosaveNotice): void => set({ autosaveNotice });
export const dismissAutosaveNotice = (): void => set({ autosaveNotice: null });
export const showReplayNotice = (replay: ReplayReport): void => set({ replay });
export const dismissReplayNotice = (): void => set({ replay: null });
export const dismissCancelledNotice = (): void => set({ cancelled: null });

/** Dismisses the notices about a cluster that has been replaced. */
export function dismissClusterNotices(): void {
  set({ autosaveNotice: null, replay: null, cancelled: null, wasUnattended: false });
}
