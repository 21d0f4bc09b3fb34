// @module-tag slow
/** The four lectures, typed with mistakes, become lessons that end as the class did. */
import { expect, test, vi } from 'vitest';
import { withoutDerived } from '../../course/format/markdown/derived-parts.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { differingNames } from '../../course/keep/cluster-state.ts';
import { LECTURES, type Lecture } from '../gallery/lectures.ts';
import { endAtStudentPace } from './student-pace.ts';
import { Teacher } from './teacher.ts';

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

test.each(Object.entries(LECTURES))('the lecture %s', async (_name, lecture) => {
  const { draft, replay, source, lecture: kept } = await (await give(lecture)).keep();
  expect(replay.difference).toBeNull();
  const unticked = draft.chapters.filter(({ isTicked }) => !isTicked);
  expect(unticked.filter(({ topic }) => topic === 'undone')).toHaveLength(1);
  expect(unticked.filter(({ moves }) => moves[0]!.includes('docker x')).length).toBeGreaterThan(0);
  expect(source).not.toContain('docker x');
  // A student gets the lesson from a link, and reads each step before acting.
  const linked = readMarkdownLesson(withoutDerived(source), '');
  for (const pace of [3.3, 13.7])
    expect(differingNames(kept.end, await endAtStudentPace(linked, pace), kept.unsteady), `${pace} s`).toEqual([]);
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
