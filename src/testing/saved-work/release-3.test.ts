// @module-tag slow
/** Opens two samples of 3.0.0: a link without its needed values, and a kept lecture. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { unpackLesson } from '../../course/links/lesson-link.ts';
import { takeLecture } from '../keep/student-pace.ts';
import { connect } from './page-calls.ts';

vi.setConfig({ testTimeout: 120_000 });

const sample = (name) => readFileSync(new URL(`../testdata/saved-3.0.0/${name}`, import.meta.url), 'utf8').trim();

test('an application that was shared without its code opens, and names the file that stayed at home', async () => {
  const link = /#s=([^&]+)/.exec(sample('withheld.link.txt'))![1]!;
  const { failure, replay } = await connect()({ call: 'open', moment: { link } });
  expect(failure).toBeNull();
  expect(replay!.omitted).toContainEqual({ kind: 'file', name: 'notes/app.js' });
});

test('a kept lecture has its exercise, and ends as its class did', async () => {
  const lesson = readLessonFile(unpackLesson(sample('kept.lesson-link.txt').split('#l=')[1]), 'own');
  expect(lesson.steps.map(({ title, kind }) => [title, kind === 'challenge'])).toEqual([
    ['web scales to 8', true],
    ['node1 loses power', false],
    ['A rolling update of web', false],
  ]);
  const { world, differences } = await takeLecture(lesson);
  const { quorum, tasks } = world.snapshot();
  const running = tasks.filter(({ state, desiredState }) => state === 'running' && desiredState === 'running');
  expect(differences).toEqual([]);
  expect({
    leader: quorum!.leader,
    tasks: running.map(({ serviceName, slot, machine }) => `${serviceName}.${slot} ${machine}`).sort(),
  }).toEqual(JSON.parse(sample('kept.end.json')));
});
