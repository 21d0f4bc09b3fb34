/**
 * The saved form of a session: its scenario, its inputs and the position of the playhead. Session files, share links and
 * autosaves all hold this. A session file is this object as JSON, and `session-file.ts` validates it.
 */

import type { SavedBookmark } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Outcome } from '../../protocol/replay.ts';
import type { FollowedPlace } from '../../protocol/request-story.ts';
import type { Start } from '../../protocol/start.ts';
import type { SharedScreen } from '../../protocol/worker-messages.ts';
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';
import type { Position, RecordedInput } from '../simulation/recording.ts';

/** Inputs and the position that they led to. */
export interface SavedRun {
  inputs: RecordedInput[];
  at: Micros;
  executed: number;
  /** The event hash. A replay that reaches it is exact. */
  hash: string;
  /** Since format 2. */
  outcome?: Outcome;
  /** Bookmarks. */
  marks?: readonly SavedBookmark[];
}

/** A branch up to its live end. Its inputs are the first `shared` inputs of the session, followed by its own. */
export interface SavedBranch extends SavedRun {
  id: number;
  /** The branch and position at which it forked. Null for the first one. */
  from: (Position & { branch: number }) | null;
  shared: number;
}

/** A session up to the position that was shown. */
export interface SavedSession extends SavedRun, SharedScreen {
  /** The format. */
  swarmscope: 1 | 2;
  start: Start;
  /** The view that the page showed. */
  lens?: string;
  followed?: FollowedPlace;
  /** Format 2: the shells' files by host. They never depend on the replay. */
  files?: Record<string, MemoryFilesData>;
  /** Format 2: all branches in order of their ids, if there are several. */
  branches?: SavedBranch[];
  /** With `branches`: the id of the one that was shown. */
  branch?: number;
}

/** A link, file or autosave cannot be opened. The message is for the user. */
export class InvalidSessionError extends Error {
  /** The `files` of a damaged session, unchecked. */
  files: unknown;
}

/** Returns the position of the playhead at the end of a run. */
export function positionOf({ at, executed, inputs }: SavedRun): Position {
  return { at, executed, inputs: inputs.length };
}
