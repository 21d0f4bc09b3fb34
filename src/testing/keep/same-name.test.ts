// @module-tag slow
/** A service that is removed and created again under its name gets the nodes that it had in class. */
import { expect, test } from 'vitest';
import { differingNames } from '../../course/keep/cluster-state.ts';
import { type Draft, withChapter } from '../../course/keep/draft.ts';
import { endForStudent } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

const CREATE = 'docker service create --name web --replicas 3 -p 8080:80';

async function afterMistypedImage(): Promise<Teacher> {
  const teacher = await Teacher.at('3+2');
  await teacher.press(`${CREATE} ngnix\r`, 6);
  await teacher.press('\x03');
  await teacher.type('docker service rm web', 3);
  await teacher.type(`${CREATE} nginx`, 20);
  return teacher;
}

async function expectSameEnd({ replay, lecture, lesson }: Kept): Promise<void> {
  expect(replay).toMatchObject({ difference: null, unsteady: [] });
  expect(differingNames(lecture.end, await endForStudent(lesson))).toEqual([]);
}

test('after a mistyped image and Ctrl-C', async () => {
  const kept = await (await afterMistypedImage()).keep();
  await expectSameEnd(kept);
  // The command ends with status 0 at Ctrl-C, and never by itself.
  expect(kept.draft.chapters[0]!.moves[0]).toContain('docker service create -d ');
});

test('without the chapters of the first service', async () => {
  const edit = (draft: Draft): Draft => [0, 1].reduce((one, key) => withChapter(one, key, { isTicked: false }), draft);
  // That is a new recording, in which chance may place the tasks otherwise.
  const { replay, lesson } = await (await afterMistypedImage()).keep(edit);
  expect(replay.difference?.is).not.toBe('fails');
  const end = await endForStudent(lesson);
  for (const [slot, hosts] of Object.entries(lesson.recorded!.decisions.placement!))
    expect(end[slot]).toBe(`running ${hosts.at(-1)}`);
  expect(end['service web']).toMatch(/^3\/3/);
});

test('although its nodes were off when it was removed', async () => {
  const teacher = await Teacher.at('3+2');
  await teacher.type('docker service create --name web --replicas 15 nginx', 20);
  for (const machine of ['node4', 'node5'])
    await teacher.call({ call: 'fault', fault: { kind: 'power-off', machine } });
  await teacher.talk(1);
  await teacher.type('docker service rm web', 1);
  for (const machine of ['node4', 'node5']) await teacher.call({ call: 'fault', fault: { kind: 'power-on', machine } });
  await teacher.talk(60);
  await teacher.type('docker service create --name web --replicas 15 redis:7', 20);
  await expectSameEnd(await teacher.keep());
});
