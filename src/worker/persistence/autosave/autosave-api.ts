/** What a session needs of whoever keeps its world; says nothing of browsers, so that a served session can do without. */
import type { KeptSummary, KeptView } from '../../../protocol/autosave.ts';
import type { ReplayReport } from '../../../protocol/replay.ts';
import type { Start } from '../../../protocol/start.ts';
import type { TimeTravel } from '../../history/time-travel.ts';
import type { SharedMoment } from '../saved-session.ts';
import type { KeptHead, KeptShells } from './autosave-entry.ts';

/** A world as its session has it. */
export interface Keepable {
  readonly start: Start;
  readonly travel: TimeTravel;
  /** What came back and no shell has taken yet. */
  returnedShells: KeptShells | null;
  readonly terminals: { screens(): ReadonlyMap<string, string> } | null;
  readonly files: KeptShells['files'];
}

/** How time runs. */
export interface KeptPace {
  playing: boolean;
  speed: number;
}

/** A world that has come back. */
export interface Returned {
  id: string;
  moment: SharedMoment;
  head: KeptHead;
}

/** A kept world cannot be shown any more. */
export class SetAside extends Error {
  readonly id: string;

  constructor(id: string, why: string) {
    super(why);
    this.id = id;
  }
}

/** Keeps the worlds of one tab. */
export interface KeepingDoor {
  /** The name of this tab's world in the store; null before anything of it has been kept. */
  readonly id: string | null;
  /** The usual store belongs to a newer version. */
  readonly isBesideNewer: boolean;
  /** Takes the first of these worlds that is there and that no other tab has; `missed`: one that another tab has. Throws `SetAside`. */
  take(ids: readonly string[]): Promise<{ returned: Returned | null; missed: string | null }>;
  /** A copy of a world that another tab may have open. */
  copy(id: string): Promise<Returned | null>;
  /** The world that was taken is this one now. `match` says how its replay went. */
  own(owner: Keepable, returned: Returned, match: ReplayReport['match']): void;
  /** Gives back a world that was taken and is not owned. */
  giveBack(): void;
  /** Notes why it could not be opened, and returns its files. It stays in the store. */
  setAside(id: string, why: string): Promise<KeptShells['files']>;
  list(): Promise<KeptSummary[]>;
  /** Everything that is kept of a world, as text. */
  text(id: string): Promise<string | null>;
  drop(id: string): Promise<void>;
  /** How the page looks at the world from now on. */
  look(view: KeptView): void;
  /** Keeps what has been done; null: there is nothing that is not kept. `wall`: milliseconds. */
  keepDone(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null;
  /** Keeps how far it has come, if that is worth it. */
  keepTime(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null;
}

/** Hears why autosave failed, and whether the reason is a full storage. */
export type OnFailed = (why: string, isFull: boolean) => void;

/** The module `keeping.ts`. Rejects where there is no store. */
export interface KeepingModule {
  openKeeping(unixNow: () => number, onId: (id: string) => void, onFailed: OnFailed): Promise<KeepingDoor>;
}

/** The part of the platform that autosave needs. Both members are absent outside a browser. */
export interface AutosavePlatform {
  loadKeeping?(): Promise<KeepingModule>;
  /** Unix time in milliseconds, for the timestamps of saves. */
  unixTime?(): number;
}
