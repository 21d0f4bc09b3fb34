/**
 * The interface between a session and autosave. It uses no browser API, so a served session can run without autosave.
 */
import type { AutosaveSummary, SavedView } from '../../protocol/autosave.ts';
import type { ReplayReport } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { AutosaveHead, SavedShells } from './autosave-entry.ts';

/** The parts of a loaded simulation that autosave reads. */
export interface AutosaveSource {
  readonly start: Start;
  readonly travel: TimeTravel;
  /** Restored files and screens that no shell has taken over yet. */
  restoredShells: SavedShells | null;
  readonly terminals: { screens(): ReadonlyMap<string, string> } | null;
  readonly files: SavedShells['files'];
}

/** The playback settings. */
export interface SavedPace {
  playing: boolean;
  speed: number;
}

/** An entry that was read from the store and validated. */
export interface RestoredEntry {
  id: string;
  session: SavedSession;
  head: AutosaveHead;
}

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
  /** The id of this tab's entry. Null before the first save. */
  readonly id: string | null;
  /** True if the default database belongs to a newer version, so a fallback is used. */
  readonly usesFallbackStore: boolean;
  /**
   * Locks the first of these entries that exists and is not open in another tab. `missed` is one that another tab has.
   * Throws `UnreadableEntryError`.
   */
  take(ids: readonly string[]): Promise<{ restored: RestoredEntry | null; missed: string | null }>;
  /** Reads an entry without locking it, so another tab may have it open. */
  copy(id: string): Promise<RestoredEntry | null>;
  /** Continues the entry locked by `take` with this simulation. `match` says how its replay went. */
  own(owner: AutosaveSource, restored: RestoredEntry, match: ReplayReport['match']): void;
  /** Unlocks an entry that was taken but not owned. */
  release(): void;
  /** Records why an entry could not be opened, and returns its files. The entry stays in the store. */
  markUnreadable(id: string, why: string): Promise<SavedShells['files']>;
  list(): Promise<AutosaveSummary[]>;
  /** Exports an entry as text. */
  text(id: string): Promise<string | null>;
  drop(id: string): Promise<void>;
  /** Sets the page's view state for later saves. */
  setView(view: SavedView): void;
  /** Saves new inputs and files. Returns null if there are none. `wall` is in milliseconds. */
  saveInputs(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null;
  /** Saves the progress of time if a save is due. */
  saveProgress(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null;
}

/** The module `autosave.ts`. Opening rejects where there is no store. */
export interface AutosaveModule {
  openAutosave(unixNow: () => number, post: (message: WorkerMessage) => void): Promise<Autosave>;
}

/** The part of the platform that autosave needs. Both members are absent outside a browser. */
export interface AutosavePlatform {
  loadAutosave?(): Promise<AutosaveModule>;
  /** Unix time in milliseconds, for the timestamps of saves. */
  unixTime?(): number;
}
