// @module-tag slow
/** Every lesson of the course can be solved in two ways, is not solved by waiting or by a wrong solution, and has the course's shape. */
import { describe, expect, test } from 'vitest';
import { MERGED_LESSONS } from '../../course/outline.ts';
import { courseFiles, courseLessons, lessonVariants } from './course-files.ts';
import { shapeProblems } from './course-rules.ts';
import { solve } from './solve.ts';

const table = courseLessons().map((lesson) => [lesson.id, lesson]);

/** Each attempt at each lesson, by the lesson's id and the attempt's number. */
const attempts = [...courseFiles('en')].flatMap(([id, source]) =>
  lessonVariants(source, id).map((lesson, index) => [`${id} (${index + 1})`, lesson]),
);

async function expectSolved(lesson, way) {
  const { problem, log } = await solve(lesson, way);
  expect(problem, log.slice(-40).join('\n')).toBeNull();
}

const RELEASED_IDS =
  `leader-dies votes-and-timers odd-numbers split-brain quorum-lost shop shop-bad-day drupal-and-postgres
  names-and-vips routing-mesh dns-round-robin one-port-one-service front-and-back
  create-and-scale self-healing no-rebalancing global-and-labels drain promote-demote stack
  compose-to-stack rolling-update update-paused health secrets-and-configs volumes images voting-by-hand
  voting-stack one-machine who-is-who init-and-join ports`.split(/\s+/);

test('every lesson id of the first release still names a lesson', () => {
  const ids = table.map(([id]) => id);
  expect(RELEASED_IDS.filter((id) => !ids.includes(MERGED_LESSONS.get(id) ?? id))).toEqual([]);
});

test('the files are the lessons of the outline', () => {
  expect([...courseFiles('en').keys()].sort()).toEqual(table.map(([id]) => id).sort());
});

describe.each(attempts)('%s', (_, lesson) => {
  const has = (block) => lesson.steps.some((step) => step[block]);
  test('has the shape of a lesson', () => expect(shapeProblems(lesson)).toEqual([]));
  // `right-path.test.ts` plays the solutions without these pauses.
  test('waits for a slow reader, and is then solved by its solution', () => expectSolved(lesson, 'slow'));
  if (has('wrong')) test('rejects its wrong solutions, with feedback', () => expectSolved(lesson, 'wrong'));
  if (has('alternative')) test('accepts a second solution', () => expectSolved(lesson, 'alternative'));
});
