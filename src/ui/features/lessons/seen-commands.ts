/** Finds the commands that the learner has seen in completed lessons. `MoveButton` asks them to recall those. */
import { patternsIn } from '../../../course/steps/fading.ts';
import { memoized } from '../../../lib/memoized.ts';
import { lessonSources, summaries } from '../../player/store/course.ts';
import { lessonStatusOf } from '../../player/store/course-progress.ts';
import type { Progress } from '../../player/store/progress.ts';

const courseLessonIds = summaries.map(({ id }) => id);
const patternsOf = memoized((id): ReadonlySet<string> => patternsIn(lessonSources.get(id)!));

/** Returns the command patterns of each completed earlier lesson. A lesson outside the course has none. */
export function commandsSeenBefore(id: string, progress: Progress): ReadonlySet<string>[] {
  const earlier = courseLessonIds.slice(0, Math.max(0, courseLessonIds.indexOf(id)));
  return earlier.filter((other) => lessonStatusOf(other, progress) === 'done').map(patternsOf);
}
