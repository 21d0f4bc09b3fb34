/**
 * Saves the learner's position in the running lesson, so that a reload continues there. Each change is copied into the
 * page's activity (`state/activity/activity.ts`), which is autosaved with the cluster. `lesson-activity.ts` reads it
 * back.
 */
import type { Lesson } from '../../../course/format/lesson.ts';
import type { SavedView } from '../../../protocol/autosave.ts';
import { markActivityReady, prepareActivity, useActivity } from '../../state/activity/activity.ts';
import type { Activity } from '../../state/activity/record.ts';
import { isGraded, type LessonState, useLesson } from '../store/lesson-store.ts';
import { useIncident } from './incident-store.ts';
import { useObstacle } from './obstacle-store.ts';

export function activityOf(
  lesson: Lesson,
  { assigned, stepIndex }: Pick<LessonState, 'assigned' | 'stepIndex'>,
): Activity {
  if (assigned) {
    const { assignment, student, item } = assigned;
    return { kind: 'homework', assignment, student, item, lesson: lesson.id };
  }
  const step = isGraded({ lesson, assigned }) ? undefined : Math.min(stepIndex, lesson.steps.length - 1);
  return { kind: 'lesson', lesson: lesson.id, step };
}

function savedLessonState(
  lesson: Lesson,
  { assigned, reached, stepIndex, visits, review, skipped }: LessonState,
): SavedView {
  const incident = useIncident.getState();
  const isSettingUp = reached < lesson.steps.length && !visits[reached]?.start;
  return {
    ...(assigned ? { assigned, isSettingUp } : { lesson: lesson.id, attempt: lesson.attempt }),
    // `step` is the furthest step that was opened, and `shownStep` the one on screen, which may be an earlier one.
    step: reached,
    isFinished: reached === lesson.steps.length,
    shownStep: stepIndex,
    review,
    skipped,
    // The expected and the observed cluster when that step began, for noticing changes that it did not ask for.
    drift: useObstacle.getState().drifts[reached],
    histories: Object.fromEntries(Object.entries(visits).map(([index, { history }]) => [index, history])),
    outcomes: Object.fromEntries(Object.entries(visits).map(([index, { outcomes }]) => [index, outcomes])),
    // `before` is the cluster at the start of an incident (a troubleshooting exercise), so other lessons save none.
    ...(incident.before && { incident }),
  };
}

function save(): void {
  const state = useLesson.getState();
  const { lesson, busy } = state;
  const { phase, activity: savedActivity, details: saved } = useActivity.getState();
  // Only a `ready` activity is autosaved. It is not ready while its code or autosave loads (`requested`), or while
  // the lesson sets up its cluster (`beginning`).
  if (!lesson || phase === 'requested') return;
  if (busy === 'beginning') return prepareActivity();
  const [activity, details] = [activityOf(lesson, state), savedLessonState(lesson, state)];
  if (phase !== 'ready' || JSON.stringify([activity, details]) !== JSON.stringify([savedActivity, saved]))
    markActivityReady({ activity, details });
}

/** Saves the lesson until its activity ends, so that it cannot write itself into the record of the next. */
export function startSavingLesson(): void {
  const { signal } = useActivity.getState();
  for (const store of [useLesson, useObstacle, useIncident]) signal.addEventListener('abort', store.subscribe(save));
}
