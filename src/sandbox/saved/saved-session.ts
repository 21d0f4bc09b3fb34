/**
 * The saved form of a session: its scenario, its inputs and the position of the playhead. Session files, share links and
 * autosaves all hold this. A session file is this object as JSON, and `session-file.ts` validates it.
 */

import type { SavedBookmark } from '../../protocol/autosave.ts';
import { type EarlierRules, ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Outcome } from '../../protocol/replay.ts';
import type { FollowedPlace } from '../../protocol/request-story.ts';
import type { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { Start } from '../../protocol/start.ts';
import type { Holder } from '../../protocol/text-kinds.ts';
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
  /** Absent in work of the first release. */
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
  swarmscope: 2;
  start: Start;
  /** The rules of earlier engines that apply until an input of the kind `rules`. */
  earlier?: EarlierRules;
  /** The view that the page showed. */
  [SAVED_VIEW_KEY]?: string;
  followed?: FollowedPlace;
  /** See `ReplayReport.omitted`. */
  omitted?: readonly Holder[];
  /** The shells' files by host. They never depend on the replay. */
  files?: Record<string, MemoryFilesData>;
  /** All branches in order of their ids, if there are several. */
  branches?: SavedBranch[];
  /** With `branches`: the id of the one that was shown. */
  branch?: number;
}

/** A link, file or autosave cannot be opened. The message is for the user. */
export class InvalidSessionError extends Error {
  /** The `files` of a damaged session, unchecked. */
  files: unknown;
}

/** Returns true if a replay must reach the saved event hash. Any run may differ on another version of the engine. */
export const isSameEngine = ({ outcome }: Pick<SavedRun, 'outcome'>): boolean => outcome?.engine === ENGINE_VERSION;

/** Returns the position of the playhead at the end of a run. */
export function positionOf({ at, executed, inputs }: SavedRun): Position {
  return { at, executed, inputs: inputs.length };
}
