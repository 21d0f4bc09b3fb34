/** A summary of a course lesson, which the page uses before the lesson has loaded. */
import { type LessonSummary, lazySummary } from '../format/markdown/read-summary.ts';
import { patternsIn } from './fading.ts';
import { termsOfFile } from './introductions.ts';

export interface LessonDigest {
  summary: LessonSummary;
  /** The glossary terms that it introduces. */
  terms: readonly string[];
  /** The patterns of its commands that can fade. */
  patterns: readonly string[];
}

/** Each part is read when it is asked for. */
export const digestOf = (file: string, id: string): LessonDigest => ({
  summary: lazySummary(file, id),
  get terms() {
    return [...new Set(termsOfFile(file))];
  },
  get patterns() {
    return [...patternsIn(file)];
  },
});
