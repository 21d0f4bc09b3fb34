/** Chooses the caption's controls. There are at most three: one that explains, the menu of faults, and one that fits the moment. */

import type { PagePart } from '../../../course/format/page-parts.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { StoryView } from '../../../protocol/story.ts';

export interface Moment {
  story: Pick<StoryView, 'phase' | 'steps'> | null;
  isStepping: boolean;
  hasFix: boolean;
  hasRequest: boolean;
  /** The parts that a lesson or a scene hides. */
  hidden: readonly PagePart[];
}

export type MainControl = 'next' | 'fix' | 'follow' | 'step-by-step' | 'replay' | 'kill-leader';

export function mainControl({ story, isStepping, hasFix, hasRequest, hidden }: Moment): MainControl {
  const isMoving = story !== null && story.phase.is !== 'recap';
  const offersStory = story !== null && story.steps.length > 1 && !hidden.includes('story');
  if (isMoving && isStepping) return 'next';
  if (hasFix) return 'fix';
  if (hasRequest) return 'follow';
  if (offersStory) return isMoving ? 'step-by-step' : 'replay';
  return 'kill-leader';
}

/** The count takes the place of Why? if there are problems that the caption does not tell. The list explains each. */
export function showsCount(findings: readonly Finding[], told: readonly string[], hasWhy: boolean): boolean {
  return !hasWhy || findings.some(({ id, severity }) => severity === 'problem' && !told.includes(id));
}
