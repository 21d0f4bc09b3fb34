/**
 * The course, one lesson at a time. Where the page downloads its parts, the build replaces this module with one that has
 * the digests ready and each lesson in a file of its own (`tooling/plugins/lesson-files.ts`).
 */
import type { Lesson } from '../../../course/format/lesson.ts';
import { digestOf, type LessonDigest } from '../../../course/steps/lesson-digest.ts';
import { lessonSources } from './course-sources.ts';

/** By id. */
export const digests: ReadonlyMap<string, LessonDigest> = new Map(
  [...lessonSources].map(([id, source]) => [id, digestOf(source, id)]),
);

/** Gives the lesson's Markdown, or the lesson itself if the build has parsed it. */
export const fetchLesson = async (id: string): Promise<string | Lesson> => lessonSources.get(id)!;
