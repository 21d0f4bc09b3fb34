/**
 * Merges stories (changes that the caption shows step by step) that overlap in time into one joint story, with a part
 * for each. Draining node2 while web is scaled gives one caption: "web is being scaled, and node2 is drained."
 */
import type { Micros } from '../../../protocol/events.ts';
import { type StoryPart, subjectsOf } from '../../../protocol/story.ts';
import { type DetectedStory, hasEnded, type InProgress, isInProgress, type StoryBase } from '../detected-story.ts';

const NEVER = Number.POSITIVE_INFINITY;
const LINGERS_AFTER: Micros = 10_000_000;

function endOf(story: DetectedStory): Micros {
  if (isInProgress(story)) return NEVER;
  return hasEnded(story) ? (story.toldAt ?? story.ended.at) : story.lastsUntil;
}

/**
 * Returns `selected` and the stories that overlap it, directly or through others, oldest first. Returns none unless
 * they concern several nodes, services or tasks.
 */
export function overlappingStories(selected: DetectedStory, stories: readonly DetectedStory[]): DetectedStory[] {
  const candidates = stories.filter(({ actions }) => actions.length > 0).sort((a, b) => a.trigger.id - b.trigger.id);
  let group: DetectedStory[] = [];
  let end = Number.NEGATIVE_INFINITY;
  for (const story of candidates) {
    if (story.trigger.at >= end) {
      if (group.includes(selected)) break;
      group = [];
    }
    group.push(story);
    end = Math.max(end, endOf(story));
  }
  return group.includes(selected) && subjectsOf(group.flatMap(({ actions }) => actions)).length > 1 ? group : [];
}

/** Returns when the current step began. A wait that is shown before it begins counts from the story's action. */
function stepBeganAt({ since, pacing, action, trigger }: StoryBase & InProgress, now: Micros): Micros {
  const began = since ?? (pacing?.until === undefined ? NEVER : pacing.until - pacing.span);
  return began <= now ? began : (action ?? trigger).at;
}

/** Returns the story whose step began last, so each gets its turn. A vote ranks first, and a resumed story last. */
export function currentStoryIn(group: readonly DetectedStory[], now: Micros): (StoryBase & InProgress) | undefined {
  // A vote does not rank first once the quorum is lost, because nobody can win it.
  const hasQuorum = !group.some(({ steps }) => steps.includes('quorum-lost'));
  const rank = ({ pacing, isResumed }: StoryBase & InProgress): number => {
    if (pacing?.isVote && hasQuorum) return 1;
    return isResumed ? -1 : 0;
  };
  return group
    .filter(isInProgress)
    .sort((a, b) => rank(a) - rank(b) || stepBeganAt(a, now) - stepBeganAt(b, now))
    .at(-1);
}

/** Converts each story to its part of the joint story. Outcomes are given only once no story is in progress. */
export function partsOf(group: readonly DetectedStory[], now: Micros): StoryPart[] {
  const current = currentStoryIn(group, now);
  return group.map((story) => {
    const { trigger, actions, steps, nodes = [] } = story;
    const state = stateOf(story, now);
    const outcome = !current && !isInProgress(story) && (state === 'done' || state === 'superseded') && story.outcome;
    return {
      trigger: trigger.id,
      startedAt: trigger.at,
      actions,
      steps,
      nodes,
      state,
      ...(isInProgress(story) && { progress: progressOf(story) }),
      ...(story === current && { isCurrent: true }),
      ...(story === current && now - stepBeganAt(current, now) >= LINGERS_AFTER && { isLingering: true }),
      ...(outcome && { outcome }),
    };
  });
}

function stateOf(story: DetectedStory, now: Micros): StoryPart['state'] {
  // A mere note, such as a task that has finished as it should, holds nothing up.
  if (hasEnded(story) && story.stuck) return story.stuck.finding.severity === 'note' ? 'superseded' : 'stuck';
  if (hasEnded(story)) return 'done';
  if (isInProgress(story) || story.lastsUntil > now) return 'open';
  return story.isDone ? 'done' : 'superseded';
}

export function progressOf({ steps, step, phase, cause }: StoryBase & InProgress): NonNullable<StoryPart['progress']> {
  return { step: Math.max(0, steps.indexOf(step)), phase, cause };
}
