/** The interface through which a `Session` (session.ts) gives its helpers access to its state and operations. */

import type { Micros } from '../../protocol/events.ts';
import type { Start } from '../../protocol/start.ts';
import type { AnswerOf, CallKind, OpeningClients, PageCall } from '../../protocol/worker-messages.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { LazyAutosave } from '../autosave/lazy-autosave.ts';
import type { RestoredState } from '../playback/loaded-world.ts';
import type { Playback, PlaybackHost } from '../playback/playback.ts';
import type { ReplayMonitor } from './replay-monitor.ts';

export interface SessionContext extends PlaybackHost {
  readonly autosave: LazyAutosave;
  readonly replays: ReplayMonitor;
  /** Begins a new cluster; `clients` starts client traffic to its published ports. */
  loadNew(start: Start, clients: OpeningClients): Promise<unknown>;
  /** Replaces the current simulation with a replayed one. */
  load(start: Start, travel: TimeTravel, restored: RestoredState): Playback;
  hasWorld(): boolean;
  hasCrashed(): boolean;
  /** Throws `CallError` if no cluster is loaded. */
  current(): Playback;
  /** The other side of a comparison that this session leads. */
  follower(): SessionContext | null;
  /** How far that side's clock is ahead. */
  followerLead(): Micros;
  /** Serialises operations on the simulation. */
  exclusive<Result>(work: () => Promise<Result>): Promise<Result>;
}

/** Answers one kind of a page's calls. */
export type Handler<Kind extends CallKind> = (session: SessionContext, call: PageCall<Kind>) => Promise<AnswerOf<Kind>>;
