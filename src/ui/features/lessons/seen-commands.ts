/** Finds the commands that the learner has seen in completed lessons. `MoveButton` asks them to recall those. */
import { memoized } from '../../../lib/memoized.ts';
import { summaries } from '../../player/store/course.ts';
import { digests } from '../../player/store/course-files.ts';
import { lessonStatusOf } from '../../player/store/course-progress.ts';
import type { Progress } from '../../player/store/progress.ts';

const courseLessonIds = summaries.map(({ id }) => id);
const patternsOf = memoized((id): ReadonlySet<string> => new Set(digests.get(id)!.patterns));

/** Returns the command patterns of each completed earlier lesson. A lesson outside the course has none. */
export function commandsSeenBefore(id: string, progress: Progress): ReadonlySet<string>[] {
  const earlier = courseLessonIds.slice(0, Math.max(0, courseLessonIds.indexOf(id)));
  return earlier.filter((other) => lessonStatusOf(other, progress) === 'done').map(patternsOf);
}
