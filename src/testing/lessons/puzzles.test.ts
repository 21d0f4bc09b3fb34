// @module-tag slow
/** The Raft exercises: their counts, their pictures, their rules and their grading. `course.test.ts` plays them as lessons. */
import { describe, expect, test } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { parseMove } from '../../course/format/move.ts';
import { challengeOf } from '../../course/grading/challenge.ts';
import { isPuzzle } from '../../course/outline.ts';
import { Student } from '../classroom/student.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { seeds } from '../fixtures/seeds.ts';
import { courseFiles } from './course-files.ts';
import { WatchedLesson } from './watched-lesson.ts';

const files = new Map([...courseFiles('en')].filter(([id]) => isPuzzle(id)));
const read = (id) => readMarkdownLesson(files.get(id), id);

async function play(lesson, moves) {
  const player = await LessonPlayer.begin(lesson);
  player.watch(lesson.steps[0]);
  for (const move of moves) await player.play(parseMove(move));
  return player;
}

describe.each([...files.keys()])('%s', (id) => {
  const lesson = read(id);
  const [step] = lesson.steps;
  const { solution, alternative, wrong } = step;

  test('is solved by the last move of its solution, which gives its picture', async () => {
    const player = await play(lesson, solution.slice(0, -1));
    expect(player.wasDone).toBe(false);
    await player.play(solutionOf(step).at(-1));
    expect(player.state).toMatchObject({ done: true, moves: solution.length });
    const drawn = step.blocks.find(({ kind }) => kind === 'managers')?.managers ?? [];
    for (const { name, log = [], ...facts } of drawn) {
      const { raft } = player.world.snapshot().machines.find((machine) => machine.name === name);
      expect(raft ?? { role: 'off' }).toMatchObject(facts);
      for (const { entry, term } of log)
        expect(raft.entries.map((one) => [one.label ?? one.note, one.term])).toContainEqual([entry, term]);
    }
  });

  test('has no shorter alternative', async () => {
    expect((await play(lesson, alternative.slice(0, solution.length - 1))).wasDone).toBe(false);
  });

  test('is not solved by releasing the messages, even if they are held again', async () => {
    const player = await play(lesson, [...solution.slice(0, -1), '!raft-release', 'wait 30', '!raft-hold']);
    expect([player.wasDone, player.state.foul]).toEqual([false, 'released']);
  });

  async function expectGraded(seed) {
    const student = new Student(challengeOf(lesson, 0));
    for (const moves of [solution, alternative, ...wrong]) {
      await student.begin(seed);
      // No time passes between the moves, and a solved position counts although the next move spoils it.
      for (const move of [...moves, '!raft-release'])
        await student.call({ call: 'fault', fault: parseMove(move).fault });
      const replay = await student.replay(await student.record());
      expect(replay, `seed ${seed}: ${moves}`).toMatchObject({ isSolved: !wrong.includes(moves), match: 'exact' });
    }
  }

  test.for(seeds(1))('is graded by replay, in round %i', (round) => expectGraded(round * 7919));
});

test.each(['!cable-cut node1', 'node2: docker network create spare'])('"%s" is not a move', async (move) => {
  const lesson = read('puzzle-elect');
  const { state } = await play(lesson, [...lesson.steps[0].solution, move]);
  expect(state).toMatchObject({ done: false, foul: 'other-move' });
});

test('killing a manager raises no notice of a dead end', async () => {
  const run = await WatchedLesson.restore(read('puzzle-lose-entry'), 0);
  await run.play([parseMove('!power-off node1')]);
  expect(run.obstacle).toBeNull();
});

test('an entry that is committed is a dead end for losing it', async () => {
  const { state } = await play(read('puzzle-lose-entry'), ['!raft-deliver-all', '!raft-deliver-all']);
  expect(state).toMatchObject({ broken: [true], hint: expect.stringContaining('Undo') });
});

test('after wiped disks, no rule is said to have saved the committed entry', async () => {
  const lesson = read('puzzle-committed');
  const { state } = await play(lesson, lesson.steps[0].wrong[0]);
  expect(state).toMatchObject({ goals: [false, false, false], hint: expect.stringContaining('can indeed lose') });
});

test.each([
  ['kind: challenge\n', '', 'A puzzle is a challenge'],
  ['```solution\n', '```solution\nwait 3\n', 'only the buttons'],
  ['role: "off"', 'role: king', 'role'],
])('a puzzle with %j changed to %j is a mistake', (from, to, message) => {
  expect(() => readMarkdownLesson(files.get('puzzle-elect').replace(from, to), 'own')).toThrow(message);
});
