/** Places in the user's own Node.js files, and what the editor shows beside them. */
import type { Micros } from './events.ts';

export interface CodeLine {
  /** The path in the container. Compiled TypeScript has the lines of its source. */
  readonly file: string;
  readonly line: number;
  /** Identifies the text that the program has loaded. */
  readonly digest: number;
}

/**
 * Where a server's own code has been with one HTTP request. A Node.js program reports it after each event. It is then in
 * `Run.lines` until the request is answered, and in `Flow.lines`, from which `FlowView` and `FailedRequest.server`
 * take it. A request that has met none of the user's functions has none.
 */
export interface RequestLines {
  /** The innermost `await` that has not ended, or else the call whose callback has not run. Absent once it is answered. */
  readonly waits?: CodeLine;
  /** The function or `await` at which the code last took it up. Without `waits`, nothing is known that will continue it. */
  readonly last?: CodeLine;
  /** The error with which it has failed or was left unanswered, be it caught or not. `error` is the start of its message. */
  readonly threw?: CodeLine & { readonly error: string };
  /** Absent if a package has sent the answer by itself, as Express does for an error. */
  readonly answered?: CodeLine;
}

/** A request that a program has not answered. */
export interface OpenRequestLines extends RequestLines {
  readonly since: Micros;
}

/** A top-level variable. Its value may be private, so it is only for the editor. */
export interface Variable extends CodeLine {
  readonly name: string;
  /** `…` stands for what is left out. */
  readonly value: string;
}

/** The state of a running program. */
export interface CodeState {
  /** The lines that have opened its ports. */
  readonly listens: readonly CodeLine[];
  readonly requests: readonly OpenRequestLines[];
  readonly variables: readonly Variable[];
}

/** The state of the running programs in one file. */
export interface FileInside {
  /** A `CodeLine` is in this file if it has one of these. */
  readonly digests: readonly number[];
  /** Those that have loaded it, by name, such as `app.1`. */
  readonly tasks: readonly (CodeState & { readonly name: string })[];
  readonly now: Micros;
}
