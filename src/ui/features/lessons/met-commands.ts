/** Finds the commands that the learner has seen in completed lessons. `MoveButton` asks them to recall those. */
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

/** Returns the command patterns of each completed earlier lesson. A lesson outside the course has none. */
export function metBefore(id: string, progress: Progress): ReadonlySet<string>[] {
  const earlier = course.slice(0, Math.max(0, course.indexOf(id)));
  return earlier.filter((other) => statusOf(other, progress) === 'done').map(patternsOf);
}
