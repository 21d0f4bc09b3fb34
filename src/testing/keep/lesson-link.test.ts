// @module-tag slow
/** The link of a kept lecture fits a QR code that a class can scan, and holds all that its replay needs. */
import { expect, test } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { withoutDerived } from '../../course/format/markdown/derived-parts.ts';
import { packLesson, unpackLesson } from '../../course/links/lesson-link.ts';
import { LECTURES } from '../gallery/lectures.ts';
import { Teacher } from './teacher.ts';

const SITE = 'https://example.org/swarmscope/#l=';

/** The lecture on the voting app goes on with these, up to 40 commands. */
const SEQUEL = [
  'docker node ls',
  'docker-machine start node2 node3',
  'docker service scale vote=5',
  'docker service ps vote',
  'docker node update --label-add storage=ssd node2',
  'docker service update -d --constraint-add node.labels.storage==ssd db',
  'docker service ps db',
  'docker node update --availability drain node3',
  'docker service ps result',
  'curl -s node3:5001 | head -5',
  'docker node update --availability active node3',
  'docker service update --force vote',
  'docker network inspect backend',
  'docker service rm result worker',
];

test('a lecture of 40 typed commands', async () => {
  const { start, host, lines } = LECTURES.voting;
  const typed = [...lines, ...SEQUEL.map((type) => ({ type, seconds: 15, on: undefined }))];
  expect(typed).toHaveLength(40);
  const teacher = await Teacher.at(start, host);
  // Nobody talks for a round number of seconds.
  for (const [index, { type, seconds, on }] of typed.entries())
    await teacher.type(type, seconds + 3 * Math.sin(index) ** 2, on);
  const { source, lesson } = await teacher.keep();
  const packed = packLesson(withoutDerived(source));
  const opened = readLessonFile(unpackLesson(packed), 'own');
  expect([opened.start, opened.recorded]).toEqual([lesson.start, lesson.recorded]);
  expect(opened.steps.map(solutionOf)).toEqual(lesson.steps.map(solutionOf));
  console.info(`The link has ${(SITE + packed).length} characters.`);
  expect((SITE + packed).length).toBeLessThanOrEqual(1500);
});
