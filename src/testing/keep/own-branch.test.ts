// @module-tag slow
/** A student's own action leaves a lecture's recording for the ordinary engine, and Next returns to it. */
import { beforeAll, expect, test, vi } from 'vitest';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { clusterStateOf } from '../../course/keep/cluster-state.ts';
import { playtest } from '../../course/playtest/playtest.ts';
import { localPlatform } from '../../node/library/local-session.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import { restoreWorld } from '../../sandbox/simulation/world.ts';
import { endForStudent, LectureStudent, takeLecture } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let kept: Kept;
beforeAll(async () => {
  const teacher = await Teacher.at('3+0');
  await teacher.type('docker service create --name web -p 80:80 nginx:1.26', 20);
  await teacher.type('docker-machine kill node1', 70, 'node2');
  await teacher.type('docker service scale web=2', 20);
  kept = await teacher.keep((draft) => ({
    ...draft,
    chapters: draft.chapters.map((chapter, index) => ({ ...chapter, form: index === 2 ? 'exercise' : 'plain' })),
  }));
});

const edited = (from: string | RegExp, to: string) => readMarkdownLesson(kept.source.replace(from, to), '');

test('100 seeds of an election on the branch show no favourite, even if the recording is steered', async () => {
  const student = await (await new LectureStudent(edited(/engine: \d+/, 'engine: 1')).open()).enter(1);
  expect(student.world.isSteered).toBe(true);
  await student.page.type('docker-machine kill node1', 0.5, 'node3');
  const wins: Record<string, number> = {};
  const checkpoint = student.world.checkpoint();
  for (let run = 0; run < 100; run++) {
    const world = restoreWorld(checkpoint);
    world.vary({ series: 1, run, heartbeat: 5e6 });
    world.advance(world.now + 45e6);
    const leader = String(world.snapshot().quorum!.leader);
    wins[leader] = (wins[leader] ?? 0) + 1;
  }
  // Three standard deviations of a fair coin.
  expect(Math.min(wins.node2!, wins.node3!), JSON.stringify(wins)).toBeGreaterThanOrEqual(35);
});

test('Next takes back what the student has done, also to a file or in the past', async () => {
  const student = await (await new LectureStudent(kept.lesson).open()).play(0);
  await student.page.type('touch mine', 0);
  await student.play(1);
  await student.page.call({ call: 'look', target: { at: student.world.now - 1e6 }, startsOver: true });
  await student.play(2);
  expect([student.returns, clusterStateOf(student.world)]).toEqual([2, kept.lecture.end]);
});

test('a look at the past and a page in the Browser leave the recording as it is', async () => {
  const student = await (await new LectureStudent(kept.lesson).open()).play(0);
  const { now, eventHash } = student.world;
  const call = outsideCall('node2', 80);
  const connect = { ...call, request: { ...call.request, headers: { 'User-Agent': 'Mozilla/5.0' } } };
  expect((await student.page.call({ call: 'browse', channel: 1, connect })).result).toMatchObject({ ok: true });
  expect([student.world.now, student.world.eventHash]).toEqual([now, eventHash]);
  await student.page.call({ call: 'look', target: { at: now - 1e6 } });
  expect((await student.play(1)).returns).toBe(0);
});

test('a line that a teacher adds without a time follows the one before it', async () => {
  const lesson = edited(/wait \d+\n/, '$&node2: docker network create -d overlay added\n');
  expect(await endForStudent(lesson)).toMatchObject({
    'network added': 'created',
    'service web': kept.lecture.end['service web'],
  });
});

test('Raft moves, between which no time passes, are played in their order', async () => {
  const teacher = await Teacher.at('3+0');
  const faults = ['raft-hold', 'raft-timeout node3', 'raft-deliver-all'];
  for (const text of faults) await teacher.call({ call: 'fault', fault: readFault(text) });
  const { lesson, lecture, replay } = await teacher.keep();
  const { world } = await takeLecture(lesson);
  const { now, eventCount } = await teacher.snapshot();
  expect([lecture.actions, replay.difference, world.now, world.lastEventId]).toEqual([3, null, now, eventCount]);
});

test('the playtest follows the recording, and names a line that is not possible', async () => {
  expect(await playtest(kept.source, localPlatform)).toEqual([]);
  const source = kept.source.replace(/wait \d+\n/, '$&!power-on node9\n');
  const line = source.split('\n').indexOf('!power-on node9') + 1;
  expect(await playtest(source, localPlatform)).toMatchObject([{ line, message: expect.stringContaining('node9') }]);
});

test.each([
  [/lecture: true\n([\s\S]*?)recording:[\s\S]*?---/, '$1---', 'needs “lecture: true”'],
  [/leaders: .*/, 'leaders: node1 node2', 'with the second of its election'],
  [/wait \d+/, '@soon $&', 'is not an action'],
])('a mistake in a recording is named (%s)', (from, to, message) => {
  expect(() => edited(from, to)).toThrow(message);
});
