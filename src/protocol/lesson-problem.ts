/** A problem that playing a lesson has shown. */
export interface LessonProblem {
  /** Counts from 1. Null if the problem concerns the whole file, or if that is JSON. */
  line: number | null;
  /** Names the line and the step too. Backquotes mark code. */
  message: string;
}
