// @module-tag slow
/** Every lesson of the course can be solved in two ways, is not solved by waiting or by a wrong solution, and has the course's shape. */
import { describe, expect, test } from 'vitest';
import { MERGED_LESSONS } from '../../course/outline.ts';
import { longUnless } from '../fixtures/sample.ts';
import { courseFiles, courseLessons, lessonVariants } from './course-files.ts';
import { shapeProblems } from './course-rules.ts';
import { solve, tryWrongSolutions } from './solve.ts';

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

const SLOW_LESSONS = ['final-project', 'raft-snapshots', 'health', 'rush-hour'];

describe.each(attempts)('%s', (name, lesson) => {
  const isFirst = name.endsWith('(1)');
  const isSampled = isFirst && ['create-and-scale', 'autolock'].includes(lesson.id);
  test('has the shape of a lesson', () => expect(shapeProblems(lesson)).toEqual([]));
  test('is solved by its solution, and not before', longUnless(isFirst && !SLOW_LESSONS.includes(lesson.id)), () =>
    expectSolved(lesson, 'solution'),
  );
  test('rejects its wrong solutions, with feedback', longUnless(isSampled), async () => {
    const { problem, log } = await tryWrongSolutions(lesson);
    expect(problem, log.slice(-40).join('\n')).toBeNull();
  });
  test('accepts a second solution', { tags: ['long'] }, () => expectSolved(lesson, 'alternative'));
  test('waits for a slow reader', { tags: ['long'] }, () => expectSolved(lesson, 'slow'));
});
