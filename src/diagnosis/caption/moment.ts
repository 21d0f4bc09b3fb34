/** The input and the output of the caption's choice. */
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryView } from '../../protocol/story.ts';

/** A snapshot, and what the page adds to it. */
export interface Moment
  extends Pick<Snapshot, 'now' | 'story' | 'findings' | 'surprises' | 'lastAction' | 'typedRequest' | 'raftHold'> {
  isFollowing?: boolean;
  /** When the failure test ended, if its report is open. */
  reportAt?: Micros | undefined;
  /** A lesson's text describes the cluster that its step begins with, so the caption tells only what has happened since. */
  stepBeganAt?: Micros | undefined;
}

export type Topic =
  | { is: 'held-messages' | 'followed-request' | 'report' | 'healthy' | 'nothing' }
  | { is: 'request'; request: TypedRequest }
  | { is: 'story'; story: StoryView }
  | { is: 'finding'; finding: Finding };
