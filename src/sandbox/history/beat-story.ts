/** Reduces a story in progress (`protocol/story.ts`) to the few fields that the time bar stores with each beat. */
import type { SelectedStory } from '../../diagnosis/select-story.ts';
import type { BeatStory, ChapterStep } from '../../protocol/beat.ts';
import { currentOf, type StoryPart, type StoryView, subjectsOf, viewOfPart } from '../../protocol/story.ts';

type StoryPosition = Pick<BeatStory, 'step' | 'namedAs' | 'coming'>;

/** Returns null if there is no story, or only its closing recap. `pacing` identifies the caption and its duration. */
export function beatStoryOf({ story, pacing }: SelectedStory): BeatStory | null {
  if (!story || story.phase.is === 'recap') return null;
  const current = currentOf(story);
  const { trigger, nodes, phase } = current;
  const position = positionOf(current);
  return {
    trigger,
    ...position,
    nodes,
    caption: pacing?.key ?? `${phase.is} ${trigger}`,
    span: pacing?.span ?? 0,
    ...(story.parts && { joint: jointOf(story, story.parts, position) }),
  };
}

/** Returns the current and coming chapters. The time bar splits an election into the vote and the `takeover`. */
function positionOf(story: StoryView): StoryPosition {
  const { phase } = story;
  const steps = story.steps.flatMap((step): ChapterStep[] => (step === 'election' ? [step, 'takeover'] : [step]));
  const storyStep = story.steps[story.step]!;
  const step =
    storyStep === 'election' && (phase.is === 'majority' || phase.is === 'unknown-nodes') ? 'takeover' : storyStep;
  const waiting = step === 'down' && phase.is === 'heartbeats' && { namedAs: phase.is };
  return { step, ...waiting, coming: steps.slice(steps.indexOf(step) + 1) };
}

const nameOf = ({ step, namedAs }: StoryPosition): ChapterStep => namedAs ?? step;

/** Describes overlapping stories. `names` are the subjects of all parts that are at the current step. */
function jointOf(
  story: StoryView,
  parts: readonly StoryPart[],
  current: StoryPosition,
): NonNullable<BeatStory['joint']> {
  const all = parts.map((part) => {
    const view = viewOfPart(story, part);
    return { trigger: part.trigger, names: subjectsOf(part.actions), position: view && positionOf(view) };
  });
  const atSameStep = all.filter(({ position }) => position && nameOf(position) === nameOf(current));
  return {
    names: [...new Set(atSameStep.flatMap(({ names }) => names))],
    parts: all.map(({ trigger, names, position }) => ({ trigger, names, coming: position?.coming ?? [] })),
  };
}
