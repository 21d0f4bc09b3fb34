/** Knows which commands the learner has met in the course. */
import { patternsIn } from '../../../course/steps/fading.ts';
import { lessonSources, summaries } from '../../player/store/course.ts';
import type { Progress } from '../../player/store/progress.ts';
import { statusOf } from '../../player/store/standing.ts';

const course = summaries.map(({ id }) => id);
const patterns = new Map<string, ReadonlySet<string>>();

function patternsOf(id: string): ReadonlySet<string> {
  if (!patterns.has(id)) patterns.set(id, patternsIn(lessonSources.get(id)!));
  return patterns.get(id)!;
}

/** Returns the patterns of each completed lesson before this one. A lesson outside the course has none before it. */
export function metBefore(id: string, progress: Progress): ReadonlySet<string>[] {
  const earlier = course.slice(0, Math.max(0, course.indexOf(id)));
  return earlier.filter((other) => statusOf(other, progress) === 'done').map(patternsOf);
}
