/** The logs that the lessons on Raft describe in their text, and the check that compares logs. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { LogCheck } from '../../course/format/check.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { moveOf } from '../../course/format/move.ts';
import { logVerdict } from '../../course/goals/raft-checks.ts';
import { logOf } from '../../lib/raft-logs.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';

const begin = (id: string): Promise<LessonPlayer> =>
  LessonPlayer.begin(readMarkdownLesson(readFileSync(`src/content/lessons/course/en/${id}.md`, 'utf8'), id));

/** Lists each manager's entries from an index on, as `index/term description`. */
const tails = ({ world }: LessonPlayer, from: number): string[] =>
  world.snapshot().machines.map((machine) =>
    logOf(machine)!
      .entries.filter(({ index }) => index >= from)
      .map(({ index, term, note }) => `${index}/${term} ${note}`)
      .join(', '),
  );

test('"Whose log is up to date?" begins with a longer log whose last term is older', async () => {
  expect(tails(await begin('up-to-date-log'), 17)).toEqual([
    '17/2 red created, 18/3 new leader',
    '17/4 new leader',
    '',
  ]);
});

test('the lesson on Figure 8 begins with an uncommitted entry on three of five disks', async () => {
  const player = await begin('figure-8');
  expect(tails(player, 27)).toEqual([
    '27/2 red created, 28/4 new leader',
    '27/2 red created',
    '27/2 red created, 28/4 new leader',
    '',
    '27/3 new leader',
  ]);
  expect(player.world.snapshot().machines.map((machine) => logOf(machine)?.commitIndex)).toEqual([26, 26, 26, 26, 26]);
});

test('the check of logs follows an entry from uncommitted to overwritten', async () => {
  const player = await begin('up-to-date-log');
  const holds = (check: LogCheck): boolean => logVerdict(check, player.world.snapshot()).holds;
  const play = async (...moves: string[]): Promise<void> => {
    for (const move of moves) await player.play(moveOf(move));
  };
  const red = { log: 'node1', entry: 'red created' };

  expect(holds({ log: 'node1', behind: 'node2' })).toBe(true);
  expect(holds({ log: 'node2', behind: 'node1' })).toBe(false);
  expect(holds({ log: 'node1', behind: 'node1' })).toBe(false);
  expect(holds({ ...red, is: 'uncommitted' })).toBe(true);
  expect(holds({ ...red, is: 'conflicting' })).toBe(false);
  expect(holds({ log: 'node1', entry: 'node3 ready', is: 'uncommitted' })).toBe(false);

  await play('!power-on node2', '!power-on node3', 'wait 90');
  expect(holds({ ...red, log: 'any', is: 'conflicting' })).toBe(true);
  expect(holds({ log: 'node1', lacks: { min: 1 } })).toBe(true);
  expect(holds({ log: 'node3', synced: true })).toBe(true);
  expect(logVerdict({ log: 'all', synced: true }, player.world.snapshot())).toEqual({
    holds: false,
    saw: 'The manager on node1 is not running.',
  });

  await play('!power-on node1', 'wait 10');
  expect(holds({ log: 'all', synced: true, lacks: 0 })).toBe(true);
  expect(holds({ ...red, log: 'any' })).toBe(false);
});
