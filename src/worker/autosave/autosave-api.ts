/**
 * The interface between a session and autosave. It uses no browser API, so a served session can run without autosave.
 */
import type { AutosaveSummary, SavedView } from '../../protocol/autosave.ts';
import type { ReplayReport } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { AutosaveHead, SavedShells, SavedSide } from './autosave-entry.ts';
import type { UserWork } from './user-work.ts';

/** The parts of a loaded simulation that autosave reads. */
export interface AutosaveSource {
  entry: string;
  readonly work: UserWork;
  readonly view: SavedView;
  readonly otherSide: AutosaveSource | SavedSide | null;
  readonly start: Start;
  readonly travel: TimeTravel;
  /** Restored files and screens that no shell has taken over yet. */
  restoredShells: SavedShells | null;
  readonly terminals: {
    screens(): ReadonlyMap<string, string>;
    states(): SavedShells['states'];
    history(): readonly string[];
    readonly linesRun: number;
  } | null;
  readonly files: SavedShells['files'];
}

export function newEntryId(): string {
  return [...crypto.getRandomValues(new Uint8Array(9))].map((byte) => byte.toString(36).padStart(2, '0')).join('');
}

/** The playback settings. */
export interface SavedPace {
  playing: boolean;
  speed: number;
}

/** An entry that was read from the store and validated. */
export interface RestoredEntry {
  id: string;
  /** Another tab has it open, so this one continues in a new entry. */
  isCopy: boolean;
  session: SavedSession;
  head: AutosaveHead;
}

/** After a replay whose outcome may differ from the saved one, the tab continues in a new entry, and the original stays. */
export const continuesEntry = (match: ReplayReport['match']): boolean => match === 'exact' || match === 'same';

/** A stored entry cannot be opened. */
export class UnreadableEntryError extends Error {
  readonly id: string;

  constructor(id: string, why: string) {
    super(why);
    this.id = id;
  }
}

/** Autosave for one tab. */
export interface Autosave {
  /** Resolves to true if the default database belongs to a newer version, so a fallback is used. */
  usesFallbackStore(): Promise<boolean>;
  /**
   * Locks the first of these entries that exists and is not open in another tab. `missed` is one that another tab has,
   * unless `orCopy` accepts it. Throws `UnreadableEntryError`.
   */
  take(ids: readonly string[], orCopy: boolean): Promise<{ restored: RestoredEntry | null; missed: string | null }>;
  /** Continues the entry locked by `take`. `match` says how its replay went. */
  own(restored: RestoredEntry, match: ReplayReport['match']): void;
  /** Unlocks an entry that was taken but not owned. */
  release(): void;
  /** Records why an entry could not be opened, and returns its files. The entry stays in the store. */
  markUnreadable(id: string, why: string): Promise<SavedShells['files']>;
  /** Lists the entries that the user has worked in or chosen, the one with the latest action first. */
  list(): Promise<AutosaveSummary[]>;
  /** Exports an entry as text. */
  text(id: string): Promise<string | null>;
  drop(id: string): Promise<void>;
  /** Saves a simulation for the last time, unless it is null, and unlocks its entry. */
  leave(world: AutosaveSource | null, pace: SavedPace, wall: number): void;
  /** Leaves the simulation's entry as it is, and gives it a new one. */
  continueInCopy(world: AutosaveSource, pace: SavedPace, wall: number): void;
  /** Says whether the changes from now on are made by a lesson or scene, and so are not the user's work. */
  setScripted(world: AutosaveSource | null, isScripted: boolean): void;
  /** Notes an action that is no input of the simulation. */
  noteAction(world: AutosaveSource, isChange: boolean): void;
  /** Saves new inputs and files. Returns null if there are none. `wall` is in milliseconds. */
  saveInputs(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null;
  /** Saves the progress of time if a save is due. Returns the milliseconds by which one was put off, or 0. */
  saveProgress(world: AutosaveSource, pace: SavedPace, wall: number, isUrgent: boolean): number;
}

/** The part of a session that autosave uses. */
export interface AutosaveHost {
  post(message: WorkerMessage): void;
  /** Schedules a tick. */
  wake(): void;
}

export interface AutosavePlatform {
  /** Absent outside a browser. */
  createAutosave?(host: AutosaveHost): Autosave;
}
