/** Every lesson of the course can be solved in two ways, is not solved by waiting, and has the course's shape. */
import { describe, expect, test } from 'vitest';
import { languages } from '../../content/locales/catalog.ts';
import { courseLessons } from './course-files.ts';
import { mechanicsOf, shapeProblems } from './course-rules.ts';
import { solve } from './solve.ts';

const table = courseLessons().map((lesson) => [lesson.id, lesson]);

async function expectSolved(lesson, way) {
  const { problem, log } = await solve(lesson, way);
  expect(problem, log.slice(-40).join('\n')).toBeNull();
}

describe.each(table)('%s', (_, lesson) => {
  test('has the shape of a lesson', () => expect(shapeProblems(lesson)).toEqual([]));
  test('is solved by its solution, and not before', () => expectSolved(lesson, 'solution'));
  test('accepts a second solution', { tags: ['long'] }, () => expectSolved(lesson, 'alternative'));
  test('waits for a slow reader', { tags: ['long'] }, () => expectSolved(lesson, 'slow'));
});

describe.each(languages)('the course in "%s"', (language) => {
  const translated = new Map(courseLessons(language).map((lesson) => [lesson.id, lesson]));

  test.each(table)('%s differs from the English lesson only in its language', (id, lesson) => {
    expect(mechanicsOf(translated.get(id))).toEqual(mechanicsOf(lesson));
    expect(translated.get(id).about).not.toBe(lesson.about);
  });
});
