/** Finds the lines of a source file that speak of lessons, in code or in comments. */

/** The names of the course's ideas. A word can be part of a longer name, as in `isLesson`. */
const LESSON_WORD = /lesson|lecture|student|teacher|favou?rite/i;

/** The lines are counted from 1. */
export const lessonWords = (source: string): { line: number; word: string }[] =>
  source.split('\n').flatMap((text, index) => {
    const word = LESSON_WORD.exec(text)?.[0];
    return word ? { line: index + 1, word } : [];
  });
