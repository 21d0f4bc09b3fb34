/**
 * Builds the caption for a story (a change of the cluster, shown step by step): a headline and at most one more
 * sentence. Placements, votes, timers and requests are left to the views.
 */

import { currentOf, type StoryPhase, type StoryRecap, type StoryView } from '../../protocol/story.ts';
import { type CaptionText, captionLines, duration } from '../words/wording.ts';
import { acceptedRecap, changeRecap } from './accepted/words.ts';
import { drainPhases, drainRecap } from './drain/words.ts';
import { exitPhases, exitRecap } from './exit/words.ts';
import { jobPhases, jobRecap } from './job/words.ts';
import { headlineOf, partsToTell } from './joint/headline.ts';
import { coversAll, resultText, stepText } from './joint/words.ts';
import { leaderPhases, leaderRecap, newClusterRecap } from './leader/words.ts';
import { lossPhases, lossRecap } from './loss/words.ts';
import { dissolvedRecap, memberPhases, memberRecap } from './member/words.ts';
import { quorumPhases, quorumRecap } from './quorum/words.ts';
import { returnPhases, returnRecap } from './return/words.ts';
import { scalePhases, scaleRecap } from './scale/words.ts';
import type { Phase, PhaseTextBuilders } from './shared-words.ts';
import { updatePhases, updateRecap } from './update/words.ts';

const PHASES: PhaseTextBuilders = {
  ...drainPhases,
  ...exitPhases,
  ...jobPhases,
  ...leaderPhases,
  ...lossPhases,
  ...memberPhases,
  ...quorumPhases,
  ...returnPhases,
  ...scalePhases,
  ...updatePhases,
};

/** For overlapping stories, the headline names all actions, and the second sentence has the step or the result. */
export function describeStory(story: StoryView): CaptionText & { isJoint: boolean } {
  const { phase, parts: allParts } = currentOf(story);
  const text = phase.is === 'recap' ? describeRecap(phase) : describePhase(phase);
  if (!allParts) return { ...text, isJoint: false };
  const parts = partsToTell(allParts);
  if (phase.is !== 'recap') return { ...captionLines(headlineOf(parts, false), stepText(phase, text)), isJoint: true };
  if (coversAll(phase.outcome, parts)) return { ...text, isJoint: true };
  const result = phase.outcome.is === 'quorum' ? text : captionLines('', resultText(parts));
  return { ...result, lead: headlineOf(parts, true), isJoint: true };
}

export function describePhase<Name extends StoryPhase['is']>(phase: Phase<Name>): CaptionText {
  const name: Name = phase.is;
  return PHASES[name](phase);
}

/** Builds the closing summary, with the outcome first. A stuck story shows its finding's text instead. */
export function describeRecap({ outcome, seconds }: StoryRecap): CaptionText {
  switch (outcome.is) {
    case 'nodes':
      if (outcome.down) return lossRecap(outcome, outcome.down.nodes);
      return outcome.returned.length > 0 ? returnRecap(outcome) : leaderRecap(outcome);
    case 'new-cluster':
      return newClusterRecap(outcome);
    case 'quorum':
      return quorumRecap(outcome);
    case 'drain':
      return drainRecap(outcome);
    case 'container':
      return exitRecap(outcome, duration(seconds));
    case 'job':
      return jobRecap(outcome, duration(seconds));
    case 'service':
      return scaleRecap(outcome);
    case 'membership':
      return memberRecap(outcome);
    case 'dissolved':
      return dissolvedRecap(outcome);
    case 'accepted':
      return acceptedRecap(outcome);
    case 'changed':
      return changeRecap(outcome);
    case 'update':
      return updateRecap(outcome, duration(seconds));
  }
}
