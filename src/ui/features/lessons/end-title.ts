/** Returns the title of a lesson's closing screen. */

import { t } from '@lingui/core/macro';
import type { Lesson } from '../../../course/format/lesson.ts';
import { scoreOf } from '../../../course/grading/score.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import type { LessonState } from '../../player/store/lesson-store.ts';

/** An assignment counts only points, so its tests have no pass mark. */
export function endTitle(lesson: Lesson, { work, assigned, skipped }: LessonState): string {
  if (skipped.length > 0) return t`End of the lesson`;
  if (lesson.pass !== undefined && assigned) return t`Test finished`;
  if (lesson.pass !== undefined) return scoreOf(lesson, work).isPassed ? t`Test passed` : t`Test not passed`;
  return isIncident(lesson) ? t`Problem fixed` : t`Lesson complete`;
}
