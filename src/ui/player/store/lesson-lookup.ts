/** Finds lessons: those of the course, the user's own, and incidents. */

import type { Lesson, Prediction } from '../../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../../course/format/markdown/read-markdown.ts';
import { firstUnfinishedStep } from '../../../course/grading/score.ts';
import { incidentWithId } from '../../../course/incidents/incident.ts';
import { type AskedQuestion, answerOrder } from '../../../course/steps/answer-order.ts';
import { type CourseChapter, courseLesson, coursePathOf } from './course.ts';
import { useLesson } from './lesson-store.ts';
import { attemptToTake, savedWork } from './results.ts';
import { draftProblem, normalizeLesson, useUserLessons } from './user-lessons.ts';

/**
 * Returns the lesson, or undefined if it is unknown or an unfinished draft. The id of a lesson that was merged into
 * another gives that one. `attempt` defaults to the one that the learner has not finished yet. A lesson of the course
 * must have been loaded.
 */
export function lessonWithId(
  id: string,
  attempt = attemptToTake(useLesson.getState().progress.results?.[id]),
): Lesson | undefined {
  const incident = incidentWithId(id);
  if (incident) return incident;
  const userLesson = useUserLessons.getState().lessons.find((lesson) => lesson.id === id);
  if (!userLesson) return courseLesson(id, attempt);
  if (draftProblem(userLesson) !== null) return undefined;
  const { source } = userLesson;
  return normalizeLesson(
    source && userLesson.attempt !== undefined ? { ...readMarkdownLesson(source, id, attempt), source } : userLesson,
  );
}

/**
 * Returns the attempt that was saved with a cluster. It cannot continue if the answers before its step are gone, as
 * they are once a later attempt has begun.
 */
export function lessonToResume(id: string, attempt = 0, step = 0): Lesson | undefined {
  const lesson = lessonWithId(id, attempt);
  if (lesson?.attempt === undefined) return lesson;
  const result = useLesson.getState().progress.results?.[id];
  const isLatest = attempt >= (result?.attempt ?? 0);
  return isLatest && step <= firstUnfinishedStep(lesson, savedWork(result, lesson, attempt)) ? lesson : undefined;
}

export function chapterOf(lesson: Lesson): CourseChapter | undefined {
  return coursePathOf(lesson.id)?.chapters.find(({ lessons }) => lessons.some(({ id }) => id === lesson.id));
}

/** Returns the answers' order. A user's lesson without attempts is not shuffled: it may say "Both of the above". */
export function shownAnswerOrder(lesson: Lesson | null, { answers }: Prediction, question: AskedQuestion): number[] {
  const isShuffled = lesson !== null && (lesson.attempt !== undefined || chapterOf(lesson) !== undefined);
  return isShuffled ? answerOrder(answers.length, question) : [...answers.keys()];
}
