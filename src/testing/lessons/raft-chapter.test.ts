// @module-tag slow
/** The logs that the lessons on Raft describe in their text, and the check that compares logs. */
import { rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import type { LogCheck } from '../../course/format/check.ts';
import { solutionOf } from '../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { parseMove } from '../../course/format/move.ts';
import { logVerdict } from '../../course/goals/raft-checks.ts';
import { logOf } from '../../docker/raft-logs.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { bundleSimulation } from '../mutants/bundle.ts';
import { mutatedSources } from '../mutants/mutant.ts';
import { raftMutants } from '../mutants/raft-mutants.ts';
import { courseFiles } from './course-files.ts';
import { solve } from './solve.ts';

/** Plays a lesson's first steps with their solutions. */
async function playSteps(id: string, count: number): Promise<LessonPlayer> {
  const lesson = readMarkdownLesson(courseFiles('en').get(id)!, id);
  const player = await LessonPlayer.begin(lesson);
  for (const step of lesson.steps.slice(0, count))
    for (const move of [...(step.run ?? []).map(parseMove), ...solutionOf(step)]) await player.play(move);
  return player;
}

/** Lists each manager's entries from an index on, as `index/term description`. */
const tails = ({ world }: LessonPlayer, from: number): string[] =>
  world.snapshot().machines.map((machine) =>
    logOf(machine)!
      .entries.filter(({ index }) => index >= from)
      .map(({ index, term, note, label = note }) => `${index}/${term} ${label}`)
      .join(', '),
  );

test('"Whose log is up to date?" begins with a longer log whose last term is older', async () => {
  expect(tails(await playSteps('up-to-date-log', 1), 17)).toEqual([
    '17/2 x = 1, 18/3 new leader',
    '17/4 new leader',
    '',
  ]);
});

const X = '27/2 x = 1';
const X_AND_4 = `${X}, 28/4 new leader`;
const RIVAL = '27/3 new leader';

test.each([
  [2, 'node1', [X, X, '', '', '']],
  [3, 'node5', [X, X, '', '', RIVAL]],
  [4, 'node1', [X_AND_4, X_AND_4, X, '', RIVAL]],
  [5, 'node5', [X_AND_4, X_AND_4, X, '', `${RIVAL}, 28/5 new leader`]],
])('in Figure 8, the step of term %i ends while %s leads and has committed nothing', async (term, name, logs) => {
  const player = await playSteps('figure-8', term - 1);
  const { machines } = player.world.snapshot();
  expect(machines.filter(({ raft }) => raft?.role === 'leader')).toMatchObject([{ name, raft: { term } }]);
  expect(tails(player, 27)).toEqual(logs);
  expect(machines.map((machine) => logOf(machine)?.commitIndex)).toEqual([26, 26, 26, 26, 26]);
});

test('Figure 8 cannot be solved on an engine whose source lacks the commit rule', async () => {
  const whole = readMarkdownLesson(courseFiles('en').get('figure-8')!, 'figure-8');
  const lesson = { ...whole, steps: whole.steps.slice(0, 3) };
  const mutant = raftMutants.find(({ name }) => name.startsWith('entries of older terms are committed'))!;
  const root = process.cwd();
  const file = await bundleSimulation(root, mutatedSources(mutant, root), 'src/testing/lessons/solve.ts');
  onTestFinished(() => rmSync(file));
  const mutated: { solve: typeof solve } = await import(/* @vite-ignore */ pathToFileURL(file).href);
  expect((await solve(lesson, 'solution')).problem).toBeNull();
  expect((await mutated.solve(lesson, 'solution')).problem).toMatch(/^Term 4.*Entry 27 of node1 is committed/);
});

test('the check of logs follows an entry from uncommitted to overwritten', async () => {
  const player = await playSteps('up-to-date-log', 1);
  const holds = (check: LogCheck): boolean => logVerdict(check, player.world.snapshot()).holds;
  const play = async (...moves: string[]): Promise<void> => {
    for (const move of moves) await player.play(parseMove(move));
  };
  const written = { log: 'node1', entry: 'x = 1' };

  expect(holds({ log: 'node1', behind: 'node2' })).toBe(true);
  expect(holds({ log: 'node2', behind: 'node1' })).toBe(false);
  expect(holds({ log: 'node1', behind: 'node1' })).toBe(false);
  expect(holds({ ...written, is: 'uncommitted' })).toBe(true);
  expect(holds({ ...written, is: 'conflicting' })).toBe(false);
  expect(holds({ log: 'node1', entry: 'node3 ready', is: 'uncommitted' })).toBe(false);

  await play('!power-off node1', '!raft-release', 'wait 90');
  expect(holds({ ...written, log: 'any', is: 'conflicting' })).toBe(true);
  expect(holds({ log: 'node1', lacks: { min: 1 } })).toBe(true);
  expect(holds({ log: 'node3', synced: true })).toBe(true);
  expect(logVerdict({ log: 'all', synced: true }, player.world.snapshot())).toEqual({
    holds: false,
    saw: 'The manager on node1 is not running.',
  });

  await play('!power-on node1', 'wait 10');
  expect(holds({ log: 'all', synced: true, lacks: 0 })).toBe(true);
  expect(holds({ ...written, log: 'any' })).toBe(false);
});
