// @module-tag slow
/** A session with notes, and the lesson that was kept from it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { LEADER_STATE } from '../../protocol/kept-lecture.ts';
import { endForStudent } from '../keep/student-pace.ts';
import { connect } from './page-calls.ts';

const sample = (name: string): string => readFileSync(new URL(`../testdata/saved-v2/${name}`, import.meta.url), 'utf8');

test('a session keeps its typed lines, files, view, undone action and question', async () => {
  const call = connect();
  expect((await call({ call: 'open', moment: { file: sample('notes.session.json') } })).failure).toBeNull();
  const { chapters } = (await call({ call: 'read-lecture', run: '', privateValues: true })).lecture!;
  expect(chapters.map(({ topic }) => topic)).toEqual(['other', 'undone', 'failure', 'what-if']);
  expect(chapters[0]!.moves.slice(0, 2)).toEqual([
    expect.stringContaining('replicas: 2'),
    'node1: docker stack deploy -c stack.yml site',
  ]);
  expect(chapters[2]!.shown?.view).toBe('raft');
});

test('a kept lesson keeps its file, its leader, its placement and its experiment', async () => {
  const lesson = readLessonFile(sample('kept.lesson.md'), 'own-a');
  expect(lesson.steps.at(-1)!.predict!.experiment).toEqual({ setting: 'heartbeat', value: '1' });
  expect(await endForStudent(lesson)).toMatchObject({
    [LEADER_STATE]: 'node2',
    'site_web.1': 'running node3',
    'site_web.2': 'running node4',
  });
});
