/** How a container's software is played. Its program reports this when it starts, so nothing has to guess it. */
import type { StandInReason } from './stand-in-reason.ts';

export type Execution =
  /** The user's own program really runs. It lacks the output of `skippedBuild`, such as a front end's bundle. */
  | { readonly kind: 'code'; readonly skippedBuild?: string }
  | Imitation
  /** A generic server takes the place of the software. */
  | { readonly kind: 'stand-in'; readonly reason: StandInReason };

/** A model of the software runs. */
export interface Imitation {
  readonly kind: 'imitated';
  /** `server`: a well-known one. `shell`: a script that has started no server. `page`: the user's own, by its text. */
  readonly of: 'server' | 'shell' | 'page';
  /** The published image that it is, or was built from, such as `nginx:1.27`. */
  readonly base: string;
  /** Paths that its build has copied from a stage whose steps did not run, such as a bundler's output. */
  readonly lacks?: readonly string[];
}

/** Returns true if the user has written code for this container, and something else answers in its place. */
export function replacesOwnCode(execution: Execution): boolean {
  if (execution.kind === 'imitated') return execution.of === 'page' || execution.lacks !== undefined;
  return execution.kind === 'stand-in' && execution.reason.is !== 'software';
}
