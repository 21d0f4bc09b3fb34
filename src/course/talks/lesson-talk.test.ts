import { expect, test } from 'vitest';
import { readLessonFile } from '../format/lesson-formats.ts';
import { talkOfLesson } from './lesson-talk.ts';
import { readTalk } from './read-talk.ts';
import { positionsOf } from './talk.ts';

const STEPS = ['node1: docker node ls', '!power-off node2\nwait 25', 'node1: docker node ls', 'node1: docker ps']
  .map((moves, index) => `## Step ${index}\n\n\`\`\`do\n${moves}\n\`\`\`\n`)
  .join('\n');
const lesson = (settings = '') => readLessonFile(`---\ntitle: Mine\nstart: 1+2\n${settings}---\n\n${STEPS}`, 'own');

test('a range waits before its first step, and ends with its last', () => {
  const positions = positionsOf(talkOfLesson(lesson(), 1, 2));
  expect(positions.map(({ step, phase }) => `${phase} ${step}`)).toEqual(['before 1', 'after 1', 'after 2']);
});

test('a range of a lecture plays from its whole recording', () => {
  const [stop] = talkOfLesson(lesson('lecture: true\n'), 0, 1).stops;
  expect(stop).toMatchObject({ scene: { steps: { length: 2 }, recording: { lines: { length: 5 } } } });
});

test('a lecture that is opened as a talk has its recording too', () => {
  const [stop] = readTalk(lesson('lecture: true\n').source!, 'own', () => undefined).stops;
  expect(stop).toMatchObject({ scene: { recording: { lines: { length: 5 } } } });
});
