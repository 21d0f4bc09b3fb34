/** The run of a lesson that its page shows. It is the same in every language. */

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
  moments: StepMoments;
}

export interface RecordedMove {
  /** Its hosts and tokens are filled in. */
  move: Move;
  output: readonly string[];
}

/** While Raft messages are held, only the event tells two moments apart. */
export interface RecordedMoment {
  at: Micros;
  upTo: EventId;
}

/** A step has `opened` after its own actions, `acted` after the learner's, and `ended` a little after its goals are met. */
export type StepMoments = Record<'began' | 'opened' | 'acted' | 'ended', RecordedMoment>;
