/** The view of a session that its helpers get: `session-inputs.ts` and `comparison.ts`. */
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { SessionPlatform } from '../platform.ts';
import type { Pacer } from '../playback/pacer.ts';
import type { Playback } from '../playback/playback.ts';

export interface SessionContext {
  readonly platform: SessionPlatform;
  readonly pacer: Pacer;
  hasWorld(): boolean;
  hasCrashed(): boolean;
  /** Throws `CallError` if no cluster is loaded. */
  current(): Playback;
  /** The other side of a comparison that this session leads. */
  follower(): SessionContext | null;
  /** Serialises operations on the simulation. */
  exclusive<Result>(work: () => Promise<Result>): Promise<Result>;
  /** Schedules a tick. */
  wake(): void;
  /** Sends a message to all pages. */
  post(message: WorkerMessage): void;
  crash(error: unknown): void;
}
