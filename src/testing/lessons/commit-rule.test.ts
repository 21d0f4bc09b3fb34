// @module-tag slow
/** Whatever a student does after a commit against Raft's rule, the engine neither throws nor reports a bug. */
import { expect, test } from 'vitest';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { sha256 } from '../../lib/sha256.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import { LiveInvariants } from '../../worker/playback/live-invariants.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { seeds } from '../fixtures/seeds.ts';
import { courseFiles } from './course-files.ts';

const HOSTS = [1, 2, 3, 4, 5].map((number) => `node${number}`);
const ROUNDS = 'raft-deliver-all, raft-deliver-all';
const electing = (host: string): string => `raft-tick 10, raft-drop-all, raft-timeout ${host}, ${ROUNDS}`;
const MOVES = HOSTS.flatMap((host) => [
  ...['power-off', 'power-on', 'power-on', 'daemon-restart', 'raft-write'].map((kind) => `${kind} ${host}`),
  ...HOSTS.map((other) => `raft-deliver ${host} ${other}, raft-deliver ${other} ${host}`),
  electing(host),
  ROUNDS,
  `raft-tick 1, ${ROUNDS}`,
]);

test('random moves after the experiment', async () => {
  const lesson = readMarkdownLesson(courseFiles('en').get('commit-rule')!, 'commit-rule');
  let losses = 0;
  for (const seed of seeds(12)) {
    const { world } = await LessonPlayer.begin(lesson);
    const checks = new LiveInvariants();
    const play = (moves: string, seconds = 0): void => {
      // A move that is not possible is refused, and changes nothing.
      for (const move of moves.split(', ')) if (world.fault(readFault(move)).ok) world.finishMove();
      world.advance(world.now + seconds * 1e6);
      const bugs = checks.look(world.snapshot()).filter(({ state, isExpected }) => state === 'broken' && !isExpected);
      expect(bugs, `seed ${seed}`).toEqual([]);
    };
    const moveAt = (turn: number): string =>
      MOVES[Number.parseInt(sha256(`${seed} ${turn}`).slice(0, 6), 16) % MOVES.length]!;
    play(`raft-commit-rule off, raft-deliver node3 node1, ${electing('node5')}`);
    for (let turn = 0; turn < 60; turn++) play(moveAt(turn));
    play(['raft-release', ...HOSTS.map((host) => `power-on ${host}`)].join(', '), 40);
    for (let turn = 60; turn < 70; turn++) play(moveAt(turn), 10);
    if (world.snapshot().unsafeCommits?.some(({ replacedBy }) => replacedBy)) losses++;
  }
  expect(losses).toBeGreaterThan(0);
});
