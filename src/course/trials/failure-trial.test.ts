// @module-tag slow
import { expect, test } from 'vitest';
import { LessonPlayer } from '../../testing/fixtures/lesson-player.ts';
import { courseLessons } from '../../testing/lessons/course-files.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { parseMove } from '../format/move.ts';
import { challengeOf, gradedSteps } from '../grading/challenge.ts';
import { runTrial } from './trials.ts';

const LESSON = '---\ntitle: Trials\ncluster: { managers: 1, workers: 0 }\n---\n## Step\nText\n';
const CREATE = 'docker service create -d --name db';
const BUILD = `printf 'FROM redis:7\\nLABEL swarmscope.data=none\\n' > Dockerfile; docker build -t own .`;

test.each([
  [`${CREATE} redis:7`, 'no error and 1 risk'],
  [`${CREATE} --label 'swarmscope.accept={"one-node": "cheap"}' redis:7`, '`accept`'],
  [`${CREATE} --container-label swarmscope.cluster=a redis:7`, '`cluster`'],
  [`${CREATE} --container-label swarmscope.exclusive=false redis:7`, '`exclusive`'],
  [
    `${CREATE} redis:7; docker service create -d --name job --mode replicated-job --label 'swarmscope.accept={"one-node": "cheap"}' alpine false`,
    '`accept`',
  ],
  [`${BUILD}; ${CREATE} own`, '`data`'],
])('%s does not survive', async (command, saw) => {
  const player = await LessonPlayer.begin(readMarkdownLesson(LESSON, 'trials'));
  await player.play(parseMove(`node1: ${command}`));
  await player.pass(20);
  const verdict = await runTrial({ failureTest: 'survives' }, player.sandbox);
  expect(verdict).toEqual({ holds: false, saw: expect.stringContaining(saw) });
  expect(await runTrial({ failureTest: 'passes' }, player.sandbox)).toEqual(verdict);
});

test("the final project fails with NFS under the old volume's name", async () => {
  const lesson = courseLessons().find(({ id }) => id === 'final-project');
  const { step } = challengeOf(lesson, gradedSteps(lesson)[0]);
  const player = await LessonPlayer.begin(lesson);
  for (const move of step.wrong.find((moves) => moves.join().includes('|  data:'))) await player.play(parseMove(move));
  await player.pass(60);
  const verdict = await runTrial({ failureTest: 'survives' }, player.sandbox);
  expect(verdict).toEqual({ holds: false, saw: expect.stringContaining('without the data') });
});
