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
  expect(differingNames(kept.end, await endAtStudentPace(linked, 13.7), kept.unsteady)).toEqual([]);
});
