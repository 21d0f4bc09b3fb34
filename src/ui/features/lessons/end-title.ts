/** Words how a lesson has ended. */

import { t } from '@lingui/core/macro';
import type { Lesson } from '../../../course/format/lesson.ts';
import { scoreOf, type Work } from '../../../course/grading/score.ts';
import { isIncident } from '../../../course/incidents/incident.ts';

/** An assignment counts only points, so its tests have no pass mark. */
export function endTitle(lesson: Lesson, work: Work, isAssigned: boolean): string {
  if (lesson.pass !== undefined && isAssigned) return t`Test finished`;
  if (lesson.pass !== undefined) return scoreOf(lesson, work).isPassed ? t`Test passed` : t`Test not passed`;
  return isIncident(lesson) ? t`Incident resolved` : t`Lesson complete`;
}
