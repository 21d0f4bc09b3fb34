/**
 * Chooses the buttons of the caption, the headline above the view. There are at most three: Why? or the problem count,
 * the Faults menu, and a main control that depends on what is happening. A recap offers What if in place of one.
 */

import type { PagePart } from '../../../course/format/page-parts.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { StoryView } from '../../../protocol/story.ts';

export interface CaptionState {
  /** The change that is being narrated, such as a failover. Its last phase is the `recap`. */
  story: Pick<StoryView, 'phase' | 'steps'> | null;
  isStepping: boolean;
  /** The caption offers a fix for a problem (`hasFix`), or a request to follow hop by hop (`hasRequest`). */
  hasFix: boolean;
  hasRequest: boolean;
  /** The parts of the page that a lesson or a talk hides. */
  hidden: readonly PagePart[];
}

export type MainControl = 'next' | 'fix' | 'follow' | 'step-by-step' | 'replay' | 'kill-leader';

export function mainControl({ story, isStepping, hasFix, hasRequest, hidden }: CaptionState): MainControl {
  const isInProgress = story !== null && story.phase.is !== 'recap';
  const offersStory = story !== null && story.steps.length > 1 && !hidden.includes('story');
  if (isInProgress && isStepping) return 'next';
  if (hasFix) return 'fix';
  if (hasRequest) return 'follow';
  if (offersStory) return isInProgress ? 'step-by-step' : 'replay';
  return 'kill-leader';
}

/** Returns true if the problem count replaces Why?: there is no Why?, or the caption leaves out a problem. */
export function showsProblemCount(
  findings: readonly Finding[],
  coveredIds: readonly string[],
  hasWhy: boolean,
): boolean {
  return !hasWhy || findings.some(({ id, severity }) => severity === 'problem' && !coveredIds.includes(id));
}

/**
 * Returns the control whose place What if takes in a recap: Why?, unless the problem count needs that place. A fix and a
 * request to follow stay, and the Faults menu gives way.
 */
export function yieldsToWhatIf(
  story: CaptionState['story'],
  main: MainControl,
  hasCount: boolean,
): 'why' | 'main' | 'faults' | null {
  if (story?.phase.is !== 'recap') return null;
  if (!hasCount) return 'why';
  return main === 'replay' || main === 'kill-leader' ? 'main' : 'faults';
}
