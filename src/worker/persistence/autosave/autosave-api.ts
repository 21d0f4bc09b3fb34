/** What a session needs of whoever keeps its world; says nothing of browsers, so that a served session can do without. */
import type { AutosaveSummary, SavedView } from '../../../protocol/autosave.ts';
import type { ReplayReport } from '../../../protocol/replay.ts';
import type { Start } from '../../../protocol/start.ts';
import type { TimeTravel } from '../../history/time-travel.ts';
import type { SavedSession } from '../saved-session.ts';
import type { AutosaveHead, SavedShells } from './autosave-entry.ts';

/** A world as its session has it. */
export interface AutosaveSource {
  readonly start: Start;
  readonly travel: TimeTravel;
  /** What came back and no shell has taken yet. */
  restoredShells: SavedShells | null;
  readonly terminals: { screens(): ReadonlyMap<string, string> } | null;
  readonly files: SavedShells['files'];
}

/** How time runs. */
export interface SavedPace {
  playing: boolean;
  speed: number;
}

/** A world that has come back. */
export interface RestoredEntry {
  id: string;
  session: SavedSession;
  head: AutosaveHead;
}

/** A kept world cannot be shown any more. */
export class UnreadableEntryError extends Error {
  readonly id: string;

  constructor(id: string, why: string) {
    super(why);
    this.id = id;
  }
}

/** Keeps the worlds of one tab. */
export interface Autosave {
  /** The name of this tab's world in the store; null before anything of it has been kept. */
  readonly id: string | null;
  /** The usual store belongs to a newer version. */
  readonly usesFallbackStore: boolean;
  /** Takes the first of these worlds that is there and that no other tab has; `missed`: one that another tab has. Throws `SetAside`. */
  take(ids: readonly string[]): Promise<{ restored: RestoredEntry | null; missed: string | null }>;
  /** A copy of a world that another tab may have open. */
  copy(id: string): Promise<RestoredEntry | null>;
  /** The world that was taken is this one now. `match` says how its replay went. */
  own(owner: AutosaveSource, restored: RestoredEntry, match: ReplayReport['match']): void;
  /** Gives back a world that was taken and is not owned. */
  release(): void;
  /** Notes why it could not be opened, and returns its files. It stays in the store. */
  markUnreadable(id: string, why: string): Promise<SavedShells['files']>;
  list(): Promise<AutosaveSummary[]>;
  /** Everything that is kept of a world, as text. */
  text(id: string): Promise<string | null>;
  drop(id: string): Promise<void>;
  /** How the page looks at the world from now on. */
  setView(view: SavedView): void;
  /** Keeps what has been done; null: there is nothing that is not kept. `wall`: milliseconds. */
  saveInputs(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null;
  /** Keeps how far it has come, if that is worth it. */
  saveProgress(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null;
}

/** Hears why autosave failed, and whether the reason is a full storage. */
export type OnFailed = (why: string, isFull: boolean) => void;

/** The module `keeping.ts`. Rejects where there is no store. */
export interface AutosaveModule {
  openAutosave(unixNow: () => number, onId: (id: string) => void, onFailed: OnFailed): Promise<Autosave>;
}

/** The part of the platform that autosave needs. Both members are absent outside a browser. */
export interface AutosavePlatform {
  loadAutosave?(): Promise<AutosaveModule>;
  /** Unix time in milliseconds, for the timestamps of saves. */
  unixTime?(): number;
}
