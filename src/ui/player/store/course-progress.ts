/** Derives from the learner's progress the status of each lesson, the totals of a path, and where to continue. */
import type { LessonSummary } from '../../../course/format/markdown/read-summary.ts';
import { FIRST_ESSENTIALS, LATER_ESSENTIALS, MERGED_LESSONS } from '../../../course/outline.ts';
import type { Progress } from './progress.ts';

export type LessonStatus = 'new' | 'started' | 'done';

const currentId = (id: string): string => MERGED_LESSONS.get(id) ?? id;

/** Progress in a merged lesson counts for the lesson that it is now part of. */
export function lessonStatusOf(id: string, { done, steps, results }: Progress): LessonStatus {
  if (done.some((other) => currentId(other) === id)) return 'done';
  if (results?.[id]?.best !== undefined) return 'started';
  return Object.entries(steps).some(([other, step]) => currentId(other) === id && step > 0) ? 'started' : 'new';
}

/** Omits unfinished lessons that were added to the essentials later, so that a completed path stays complete. */
function countedLessons(lessons: readonly LessonSummary[], progress: Progress): readonly LessonSummary[] {
  const isDone = (id: string): boolean => lessonStatusOf(id, progress) === 'done';
  if (!FIRST_ESSENTIALS.every(isDone)) return lessons;
  return lessons.filter(({ id }) => isDone(id) || !LATER_ESSENTIALS.includes(id));
}

export interface PathProgress {
  done: number;
  total: number;
  minutes: number;
  minutesLeft: number;
}

export function pathProgress(listed: readonly LessonSummary[], progress: Progress): PathProgress {
  const lessons = countedLessons(listed, progress);
  const remaining = lessons.filter(({ id }) => lessonStatusOf(id, progress) !== 'done');
  const minutesOf = (some: readonly LessonSummary[]): number => some.reduce((sum, { minutes = 0 }) => sum + minutes, 0);
  return {
    done: lessons.length - remaining.length,
    total: lessons.length,
    minutes: minutesOf(lessons),
    minutesLeft: minutesOf(remaining),
  };
}

/** Returns the first unfinished lesson from the one opened last, then any that was skipped, or null if all are done. */
export function lessonToContinue(lessons: readonly LessonSummary[], progress: Progress): LessonSummary | null {
  const lastIndex = lessons.findIndex(({ id }) => id === progress.last);
  const candidates = countedLessons([...lessons.slice(Math.max(0, lastIndex)), ...lessons], progress);
  return candidates.find(({ id }) => lessonStatusOf(id, progress) !== 'done') ?? null;
}

/** Returns the lesson to offer after this one: the next unfinished one, or on a completed path simply the next. */
export function lessonAfter(id: string, lessons: readonly LessonSummary[], progress: Progress): LessonSummary | null {
  const unfinished = lessonToContinue(lessons, { ...progress, done: [...progress.done, id], last: id });
  return unfinished ?? lessons[lessons.findIndex((lesson) => lesson.id === id) + 1] ?? null;
}

/**
 * Returns the index of the step at which a lesson with `length` steps was left. Progress in format 1 names no
 * last lesson, and its step numbers belong to lessons that have been rewritten since.
 */
export function stepToContinue(id: string, length: number, progress: Progress): number {
  const step = progress.steps[id] ?? 0;
  const isResumable = progress.last !== undefined && lessonStatusOf(id, progress) === 'started';
  return isResumable && step > 0 && step < length ? step : 0;
}
