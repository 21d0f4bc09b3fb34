/** The recorded run that a lesson's static page shows (`playtest/record-lesson.ts`). All languages share it. */

import type { EventId, Micros } from '../../protocol/events.ts';
import type { RequestRef } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Move } from '../format/move.ts';

export interface RecordedLesson {
  /** The whole run, as the part of a link that follows `#s=`. */
  link: string;
  /** The steps before the first challenge. */
  steps: readonly RecordedStep[];
}

export interface RecordedStep {
  /** The cluster before the step. */
  start: Snapshot;
  /** The actions that run by themselves. */
  opening: readonly RecordedMove[];
  solution: readonly RecordedMove[];
  /** The page in the step's Browser at its end. */
  page?: { url: string; html: string };
  /** The request that the step follows. */
  request?: RequestRef;
  moments: StepPositions;
}

export interface RecordedMove {
  /** The move, with its hosts and tokens filled in. */
  move: Move;
  output: readonly string[];
}

/** A position in the run. Time stands still while Raft messages are held, so it includes the latest event's id. */
export interface RunPosition {
  at: Micros;
  upTo: EventId;
}

/** A step has `opened` after its own actions, `acted` after the learner's, and `ended` soon after its goals are met. */
export type StepPositions = Record<'began' | 'opened' | 'acted' | 'ended', RunPosition>;
