/** Everything that the caption needs only once a story begins. It is loaded after the first paint. */
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { atLevel } from '../../narration/levels.ts';
import { ruleOf } from '../../narration/rules.ts';
import type { NarratorLevel } from '../../state/panels.ts';
import { describePhase } from './phase-text.ts';
import { describeRecap } from './recap-text.ts';
import type { CaptionText } from './wording.ts';

export { StepBar } from './step-bar.tsx';
export { StepByStepToggle, StoryButtons } from './story-controls.tsx';

/** In these phases the rule of the causing event explains the caption, so a beginner reads that rule in plain words. */
const ruledPhases: readonly StoryView['phase']['is'][] = [
  'election',
  'majority',
  'down',
  'stored',
  'task-failed',
  'update-started',
];

/** `cause` is the story's causing event, if the page still has it. */
export function describeStory(
  story: StoryView,
  cause: TraceEvent | undefined,
  level: NarratorLevel,
  skips: boolean,
): CaptionText {
  const { phase } = story;
  const text = phase.is === 'recap' ? describeRecap(phase) : describePhase(phase, skips);
  const plain = cause && ruledPhases.includes(phase.is) ? ruleOf(cause)?.plain : '';
  return { ...atLevel(text, cause, level, plain), why: subjectOf(story) };
}

/** No event explains what is not happening. The pages of the node and of the quorum do. */
function subjectOf({ phase, steps, cause }: StoryView): ObjectRef {
  if (phase.is === 'heartbeats') return `machine:${phase.node}`;
  return steps.includes('quorum-lost') ? 'swarm:quorum' : `event:${cause}`;
}
