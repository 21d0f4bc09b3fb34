// @module-tag slow
/** The four lectures, typed with mistakes, become lessons that end as the class did. */
import { expect, test, vi } from 'vitest';
import { withoutDerived } from '../../course/format/markdown/derived-parts.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { differingNames } from '../../course/keep/cluster-state.ts';
import { joinedWithEarlier, tickedOf } from '../../course/keep/draft.ts';
import { verdictOf } from '../../ui/features/keep/verdict.ts';
import { LECTURES, type Lecture } from '../gallery/lectures.ts';
import { endAtStudentPace } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Every fifth `docker` line is mistyped first. After the twelfth line, the teacher kills a node and takes that back. */
async function give({ start, host, lines }: Lecture): Promise<Teacher> {
  const teacher = await Teacher.at(start, host);
  for (const [index, { type, on, seconds }] of lines.entries()) {
    if (index % 5 === 2 && type.startsWith('docker ')) await teacher.type(type.replace(' ', ' x'), 3, on);
    await teacher.type(type, seconds, on);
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
  const { draft, replay, source, lecture: kept } = await (await give(lecture)).keep();
  expect(replay).toMatchObject({ difference: null, afterPause: null, unsteady: [] });
  // This also holds for a lecture that ends without a manager.
  expect(Object.values(kept.end).filter((state) => state.startsWith('running ')).length).toBeGreaterThan(3);
  const unticked = draft.chapters.filter(({ isTicked }) => !isTicked);
  expect(unticked.filter(({ topic }) => topic === 'undone')).toHaveLength(1);
  expect(unticked.filter(({ moves }) => moves[0]!.includes('docker x')).length).toBeGreaterThan(0);
  expect(source).not.toContain('docker x');
  // A student gets the lesson from a link, and reads each step before acting.
  const linked = readMarkdownLesson(withoutDerived(source), '');
  for (const pace of [3.3, 13.7, 75])
    expect(differingNames(kept.end, await endAtStudentPace(linked, pace)), `${pace} s`).toEqual([]);
});

// While its database is away, the blog fails its health check, so a slow student has restarts that the class had not.
// After some pauses, a task is still starting when the service is scaled down.
test('the blog ends the same however long its database is away', { tags: ['long'] }, async () => {
  const { lesson, lecture } = await (await give(LECTURES.blog)).keep();
  const paces = [120, ...[70, 80, 120, 400].map((seconds) => ({ 'node4 comes back': seconds }))];
  expect(lesson.steps.map(({ title }) => title)).toContain('node4 comes back');
  for (const pace of paces)
    expect.soft(differingNames(lecture.end, await endAtStudentPace(lesson, pace)), JSON.stringify(pace)).toEqual([]);
});

test('Keep notices a lesson that ends differently only after a pause', { tags: ['long'] }, async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.type('docker service create --name web --replicas 3 nginx:1.26', 20);
  // node3 is back before it is marked Down, so it keeps its slot. A student who pauses in between lets the slot move.
  await teacher.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
  await teacher.talk(1);
  await teacher.call({ call: 'fault', fault: { kind: 'power-on', machine: 'node3' } });
  await teacher.talk(60);
  const kept = await teacher.keep();
  const { replay, draft, lecture, lesson } = kept;
  expect(verdictOn(kept)).toContain('ends differently if a student pauses before “node3 comes back”');
  expect(replay).toMatchObject({ difference: null, afterPause: { chapter: 2, inClass: 'running node3' } });
  expect(differingNames(lecture.end, await endAtStudentPace(lesson, 40))).toEqual([replay.afterPause!.name]);
  const alike = { ...draft, chapters: draft.chapters.map((chapter) => ({ ...chapter, title: 'Power' })) };
  expect(verdictOn({ ...kept, draft: alike })).toContain('before “Power (chapter 3)”');
  const joined = await teacher.keep((whole) => joinedWithEarlier(whole, draft.chapters[2]!.key));
  expect(verdictOn(joined)).toBe('The replay ends as your class did.');
});

test('a crash loop is left out of the comparison only while it lasts', { tags: ['long'] }, async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.type('docker service create -d --name db --replicas 2 postgres', 200);
  expect(verdictOn(await teacher.keep())).toContain('ends as your class did, apart from the tasks of db,');
  await teacher.type('docker service update -d --env-add POSTGRES_HOST_AUTH_METHOD=trust db', 90);
  const { replay, lesson, lecture } = await teacher.keep();
  expect(replay).toMatchObject({ difference: null, afterPause: null, unsteady: [] });
  expect(lecture.end['service db']).toMatch(/^2\/2/);
  for (const pace of [7, 45, 300])
    expect(differingNames(lecture.end, await endAtStudentPace(lesson, pace)), `${pace} s`).toEqual([]);
});

// A second manager's loss is a race of timers, and so is the order in which the nodes find the next leader.
test.each([0, 2.5, 7])(
  'a lost and regained quorum ends the same at any pace (%d s of talk)',
  { tags: ['long'] },
  async (talk) => {
    const teacher = await Teacher.at('first-swarm');
    await teacher.type('docker-machine kill node1', 70 + talk, 'node2');
    const [leader, other] =
      (await teacher.snapshot()).quorum!.leader === 'node2' ? ['node2', 'node3'] : ['node3', 'node2'];
    await teacher.type(`docker-machine kill ${other}`, 50, leader);
    await teacher.type(`docker-machine start ${other}`, 50);
    const { replay, lesson, lecture } = await teacher.keep();
    expect(replay.difference).toBeNull();
    for (const pace of [1, 3.3, 6.1, 8.9])
      expect(differingNames(lecture.end, await endAtStudentPace(lesson, pace)), `${pace} s`).toEqual([]);
  },
);
