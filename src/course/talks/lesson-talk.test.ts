import { expect, test } from 'vitest';
import { readLessonFile } from '../format/lesson-formats.ts';
import { talkOfLesson } from './lesson-talk.ts';
import { sceneMoves } from './scene.ts';
import { positionsOf, sceneStepAt } from './talk.ts';

const STEPS = ['node1: docker node ls', '!power-off node2\nwait 25', 'node1: docker node ls', 'node1: docker ps']
  .map((moves, index) => `## Step ${index}\n\n\`\`\`do\n${moves}\n\`\`\`\n`)
  .join('\n');
const lesson = (settings = '') => readLessonFile(`---\ntitle: Mine\nstart: 1+2\n${settings}---\n\n${STEPS}`, 'own');

test('a range waits before its first step, and ends with its last', () => {
  const positions = positionsOf(talkOfLesson(lesson(), 1, 2));
  expect(positions.map(({ step, phase }) => `${phase} ${step}`)).toEqual(['before 1', 'after 1', 'after 2']);
});

test.each([
  ['a written lesson has the default wait', '', [30, 25]],
  ['a kept lecture has only a short one', 'decisions: { leaders: node1 }\n', [2, 25]],
])('%s', (_name, settings, seconds) => {
  const talk = talkOfLesson(lesson(settings));
  const lastMoves = [0, 1].map((step) => sceneMoves(sceneStepAt(talk, { stop: 0, step, phase: 'after' })!).at(-1));
  expect(lastMoves).toEqual(seconds.map((count) => ({ kind: 'wait', seconds: count })));
});
