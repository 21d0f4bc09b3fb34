/** Decides when to hide suggested fixes (remedies) and search results that would solve the learner's task. */
import { isIncident } from '../../../course/incidents/incident.ts';
import { isChapterTest } from '../../../course/outline.ts';
import { isGraded, type LessonState, visitOf } from '../store/lesson-store.ts';

/** The furthest step counts, so that going back a step reveals nothing. */
export function hidesRemedies(state: LessonState): boolean {
  const { lesson, reached } = state;
  const step = lesson?.steps[reached];
  if (!lesson || !step || step.kind === 'recap') return false;
  if (isChapterTest(lesson.id)) return true;
  return (step.kind === 'challenge' || isIncident(lesson)) && !visitOf(state, reached).isDone;
}

/** Returns true during graded work, because the search would find the answers to its questions. */
export function hidesAnswers(state: LessonState): boolean {
  const { lesson, reached } = state;
  if (!lesson || !isGraded(state)) return false;
  return isIncident(lesson) ? hidesRemedies(state) : lesson.steps[reached]?.kind !== 'recap';
}
