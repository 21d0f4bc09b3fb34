// @module-tag slow
/** Lesson files of both formats keep opening whole. The samples are never written again. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { movesOf, solutionOf } from '../../course/format/lesson.ts';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { DICTIONARY } from '../../course/links/dictionary.ts';
import { unpackLesson } from '../../course/links/lesson-link.ts';
import { sha256 } from '../../lib/sha256.ts';
import { solve } from '../lessons/solve.ts';
import { connect } from './page-calls.ts';

const sample = (path: string) =>
  readLessonFile(readFileSync(new URL(`../testdata/${path}`, import.meta.url), 'utf8'), 'own-a');

test.each(['saved-v1/8-lesson.lesson.json', 'saved-v2/recorded.lesson.md'])(
  '%s has its steps and its cluster',
  async (path) => {
    const { title, steps, moment } = sample(path);
    expect(title).toBe('Less, and then a loss');
    expect(steps.map((step) => [step.title, solutionOf(step), step.goals?.map(({ check }) => check)])).toMatchObject([
      [
        'Fewer tasks',
        [{ host: 'node1', command: 'docker service scale -d web=2' }],
        [{ service: 'web', desired: 2, running: 2 }],
      ],
      ['Step 2', [{ fault: { kind: 'power-off', machine: 'node5' } }], [{ node: 'node5', state: 'down' }]],
    ]);
    const call = connect();
    expect(await call({ call: 'open', moment: { link: moment! } })).toMatchObject({ failure: null });
    expect((await call({ call: 'snapshot' })).snapshot.services).toMatchObject([{ name: 'web', desired: 5 }]);
  },
);

test('a written lesson of format 2 has its cluster, blocks, question, goals and hints', () => {
  expect(sample('saved-v2/written.lesson.md')).toMatchObject({
    title: 'Scale a service',
    minutes: 3,
    start: { managers: 1, workers: 2, services: [{ name: 'web', replicas: 2 }] },
    steps: [
      {
        blocks: [{ kind: 'paragraph' }, { kind: 'question' }, { kind: 'buttons' }],
        predict: { answers: ['Beside one of the others', 'On the empty node'], right: 1 },
        goals: [{ check: { spread: 'web', machines: 3 } }],
      },
      {
        kind: 'challenge',
        clues: ['Scaling works in both directions.'],
        solution: ['node1: docker service scale -d web=1'],
        alternative: ['node1: docker service update -d --replicas 1 web'],
      },
    ],
  });
});

test('a scored test has its pass mark, its share of the questions, its values, its trial and its wrong solution', () => {
  expect(sample('saved-v2/scored.lesson.md')).toMatchObject({
    pass: 80,
    start: { standIns: [] },
    steps: [
      { predict: { right: [0, 1] } },
      {
        goals: [{ check: { request: 'http://node1:8080/', by: 'web' } }],
        wrong: [['node1: docker service create -d --name web -p 8080:81 nginx']],
      },
    ],
  });
});

test('a step keeps the drawings that it asks for', () => {
  expect(sample('saved-v2/drawings.lesson.md').steps[0].draw).toEqual({ backends: 'web node2', requests: '' });
});

test('a step still starts and stops its visitors', () => {
  expect(movesOf(sample('saved-v2/visitors.lesson.md').steps[0])).toEqual([
    { kind: 'clients', perSecond: 0, visitors: true },
    { kind: 'clients', perSecond: 5, visitors: true },
    { kind: 'wait', seconds: 10 },
  ]);
});

test('a step still checks queues and a rush hour', () => {
  expect(sample('saved-v2/load.lesson.md').steps[0].goals.map(({ check }) => check)).toEqual([
    { queued: 'web', count: 0 },
    { serves: 70, losing: 'worker', cores: 2, work: [{ service: 'web', cpu: '100ms', perSecond: 70 }] },
  ]);
});

test('a step still follows its request', () => {
  expect(sample('saved-v2/follow.lesson.md').steps[0].follow).toBe(true);
});

test('a button still sends a request from outside the cluster', () => {
  const { blocks } = sample('saved-v2/request.lesson.md').steps[0];
  expect(blocks.at(-1)).toEqual({ kind: 'buttons', moves: [{ kind: 'request', host: 'node2', port: 80 }] });
});

test('a step still waits at decisions, and judges the prediction of the step before', () => {
  expect(sample('saved-v2/decisions.lesson.md').steps).toMatchObject([
    { predict: { verdict: 'next' } },
    { time: 'decisions', draw: { id: '' } },
  ]);
});

test('a lesson keeps its rows, tabs and hidden parts', () => {
  expect(sample('saved-v2/focus.lesson.md')).toMatchObject({
    hide: ['cluster'],
    steps: [{}, { rows: 7, panels: ['terminal', 'packet'], show: ['caption', 'send'] }],
  });
});

test('a puzzle keeps its picture and its feedback, and can be solved', async () => {
  const lesson = sample('saved-v2/puzzle.lesson.md');
  expect(lesson.steps[0]).toMatchObject({
    puzzle: true,
    blocks: [{ managers: [{ role: 'leader', log: [{ entry: 'x = 1', committed: true }] }, {}, { name: 'node3' }] }],
    goals: [{ feedback: 'Two of three are a majority.' }, {}],
  });
  expect((await solve(lesson, 'solution')).problem).toBeNull();
});

test("a lesson's link unpacks to the same file, and its dictionary is unchanged", () => {
  const link = readFileSync(new URL('../testdata/saved-v2/lecture.lesson-link.txt', import.meta.url), 'utf8');
  const file = unpackLesson(link.trim().split('#l=')[1]);
  expect(readLessonFile(file, 'own-a').steps).toHaveLength(19);
  expect(sha256(file)).toBe('c72851c9485bc2b441c7a8d131415605da0f512cbce308a81aa8b011d0ebe1e7');
  expect(sha256(DICTIONARY)).toBe('a1ab4497e89475e0986b81d5100756fe028ca5d6eb5abb203e63d243acf90d10');
});
