// @module-tag slow
/** The four lectures, typed with mistakes, become lessons that end as the class did. */
import { expect, onTestFinished, test } from 'vitest';
import { withoutDerived } from '../../course/format/markdown/derived-parts.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { clusterStateOf, differingNames } from '../../course/keep/cluster-state.ts';
import { tickedOf } from '../../course/keep/draft.ts';
import { ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { verdictOf } from '../../ui/features/keep/verdict.ts';
import { LECTURES, type Lecture } from '../gallery/lectures.ts';
import { everything } from '../saved-work/perturbations.ts';
import { endForStudent, takeLecture } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

/** Nobody talks for a round number of seconds. Every fifth `docker` line is mistyped first. After the twelfth line, the teacher kills a node and takes that back. */
async function give({ start, host, lines }: Lecture): Promise<Teacher> {
  const teacher = await Teacher.at(start, host);
  for (const [index, { type, on, seconds }] of lines.entries()) {
    if (index % 5 === 2 && type.startsWith('docker ')) await teacher.type(type.replace(' ', ' x'), 3, on);
    await teacher.type(type, seconds + Math.sin(index) ** 2, on);
    if (index !== 11) continue;
    const machine = (await teacher.snapshot()).machines.at(-1)!.name;
    await teacher.call({ call: 'fault', fault: { kind: 'power-off', machine } });
    await teacher.talk(4);
    await teacher.call({ call: 'undo' });
  }
  return teacher;
}

function verdictOn({ draft, replay, lesson }: Kept): string {
  const chapters = new Map(
    tickedOf(draft).map(({ key }, index) => [key, { ...replay.chapters[index]!, recap: ['', ''] as const }]),
  );
  return verdictOf(draft, { ...replay, plan: '', chapters }, lesson, '').text;
}

test.each(Object.entries(LECTURES))('the lecture %s', async (_name, lecture) => {
  const teacher = await give(lecture);
  // The teacher also ticks the image that they have misspelled on purpose.
  const ticks = (await teacher.texts()).flatMap(({ id, kind, beginsTicked }) =>
    beginsTicked || kind === 'image' ? id : [],
  );
  const { draft, replay, source, lecture: kept } = await teacher.keep(undefined, ticks);
  expect(replay).toMatchObject({ difference: null, unsteady: [] });
  // This also holds for a lecture that ends without a manager.
  expect(Object.values(kept.end).filter((state) => state.startsWith('running ')).length).toBeGreaterThan(3);
  const unticked = draft.chapters.filter(({ isTicked }) => !isTicked);
  expect(unticked.filter(({ topic }) => topic === 'undone')).toHaveLength(1);
  expect(source).not.toContain('docker x');
  // A student gets the lesson from a link. Its engine needs no help to repeat Keep's replay, event for event.
  const linked = readMarkdownLesson(withoutDerived(source), '');
  const { world, returns } = await takeLecture(linked);
  expect([linked.recorded!.engine, world.isSteered, returns]).toEqual([ENGINE_VERSION, false, 0]);
  expect(world.eventHash).toBe((await decodeLink(replay.link)).hash);
  const slow = await takeLecture(linked, { 2: 0.3, 4: 400 });
  expect([differingNames(kept.end, clusterStateOf(slow.world)), slow.returns > 0]).toEqual([[], true]);
});

test('a later engine is steered to the leaders and the placement of the class', async () => {
  const { source, lecture } = await (await give(LECTURES.voting)).keep();
  onTestFinished(everything());
  const student = await takeLecture(readMarkdownLesson(source.replace(/engine: \d+/, 'engine: 1'), ''));
  expect([student.world.isSteered, student.differences]).toEqual([true, []]);
  expect(differingNames(lecture.end, clusterStateOf(student.world))).toEqual([]);
});

test('a lecture without false starts is recorded event for event', async () => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.type('docker service scale web=8', 20.123456);
  await teacher.type('docker-machine kill node1', 70.654321, 'node2');
  const inClass = (await teacher.call({ call: 'events', limit: 50_000 })).events;
  const { world } = await takeLecture((await teacher.keep()).lesson);
  const brief = ({ at, kind }: TraceEvent): string => `${at} ${kind}`;
  expect([...world.events()].map(brief)).toEqual(inClass.filter(({ at }) => at <= world.now).map(brief));
});

test('a node that is back before it is marked Down keeps its task, however long a student pauses', async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.type('docker service create --name web --replicas 3 nginx:1.26', 20);
  await teacher.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
  await teacher.talk(1);
  await teacher.call({ call: 'fault', fault: { kind: 'power-on', machine: 'node3' } });
  await teacher.talk(60);
  const kept = await teacher.keep();
  expect(verdictOn(kept)).toBe('The replay ends as your class did.');
  expect(Object.values(kept.lecture.end)).toContain('running node3');
  expect(differingNames(kept.lecture.end, await endForStudent(kept.lesson, { 2: 40 }))).toEqual([]);
});

test('a crash loop is left out of the comparison only while it lasts', async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.type('docker service create -d --name db --replicas 2 postgres', 200);
  expect(verdictOn(await teacher.keep())).toContain('ends as your class did, apart from the tasks of db,');
  await teacher.type('docker service update -d --env-add POSTGRES_HOST_AUTH_METHOD=trust db', 90);
  const { replay, lesson, lecture } = await teacher.keep();
  expect(replay).toMatchObject({ difference: null, unsteady: [] });
  expect(lecture.end['service db']).toMatch(/^2\/2/);
  expect(differingNames(lecture.end, await endForStudent(lesson, { 1: 300 }))).toEqual([]);
});

// A second manager's loss is a race of timers, and so is the order in which the nodes find the next leader.
test.each([0, 2.5, 7])('a lost and regained quorum ends the same at any pace (%d s of talk)', async (talk) => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.type('docker-machine kill node1', 70 + talk, 'node2');
  const [leader, other] =
    (await teacher.snapshot()).quorum!.leader === 'node2' ? ['node2', 'node3'] : ['node3', 'node2'];
  await teacher.type(`docker-machine kill ${other}`, 50, leader);
  await teacher.type(`docker-machine start ${other}`, 50);
  const { replay, lesson, lecture } = await teacher.keep();
  expect(replay.difference).toBeNull();
  expect(differingNames(lecture.end, await endForStudent(lesson, { 1: 3.3, 2: 90 }))).toEqual([]);
});
