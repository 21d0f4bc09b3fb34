/** The input from which the caption is chosen, and the topics that it can have. */
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import type { TypedRequest } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryView } from '../../protocol/story.ts';

/** The relevant fields of a snapshot, and the page's own state. */
export interface CaptionInput
  extends Pick<Snapshot, 'now' | 'story' | 'findings' | 'surprises' | 'lastAction' | 'typedRequest' | 'raftHold'> {
  isFollowing?: boolean;
  /** When the failure test ended, if its report is open. */
  reportAt?: Micros | undefined;
  /** When the lesson's current step began. Its text covers the past, so the caption shows only newer topics. */
  stepBeganAt?: Micros | undefined;
}

export type CaptionTopic =
  | { is: 'held-messages' | 'followed-request' | 'report' | 'healthy' | 'nothing' }
  | { is: 'request'; request: TypedRequest }
  | { is: 'story'; story: StoryView }
  | { is: 'finding'; finding: Finding };
