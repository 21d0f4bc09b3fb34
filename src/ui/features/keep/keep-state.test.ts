// @module-tag slow
/** The Keep screen's state, with a session in place of the worker. */
import { beforeEach, expect, test, vi } from 'vitest';
import { type DraftChapter, withChapter } from '../../../course/keep/draft.ts';
import { Teacher } from '../../../testing/keep/teacher.ts';
import { recapOf } from '../../app/course/chapter-recap.ts';
import { deleteUserLesson, useUserLessons } from '../../player/store/user-lessons.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { beginKeeping, edit, setPrivateValues, useKeep } from './keep-state.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });
vi.mock('../../state/worker-client.ts', () => ({ call: (call: never) => teacher.call(call), onSession: () => {} }));

const PASSWORD = 'Sommer2026xK9';
let teacher: Teacher;

const change = (key: number, fields: Partial<DraftChapter>): void => edit((draft) => withChapter(draft, key, fields));
const rename = (title: string): void => edit((draft) => ({ ...draft, title }));
const stored = (): string[] => useUserLessons.getState().lessons.map(({ source }) => source!);

function written(): Promise<string> {
  const source = ({ isWriting, lesson } = useKeep.getState()) => !isWriting && lesson?.source;
  return vi.waitUntil(() => source(), { timeout: 100_000 }) as Promise<string>;
}

function open(): Promise<string> {
  beginKeeping(recapOf);
  return written();
}

beforeEach(async () => {
  for (const { id } of useUserLessons.getState().lessons) deleteUserLesson(id);
  useCluster.setState(({ sessionNumber }) => ({ sessionNumber: sessionNumber + 1 }));
  teacher = await Teacher.at('1+1');
  await teacher.type(`docker service create -d --name db -e POSTGRES_PASSWORD=${PASSWORD} -e PIN=7 postgres:16`, 20);
  await open();
});

test('every text that the teacher types gets the placeholders of the commands', async () => {
  rename(`Week ${PASSWORD}`);
  change(0, {
    title: `Use ${PASSWORD}`,
    words: `The database password is ${PASSWORD}. Set PIN=7 in week 7.`,
    form: 'prediction',
    prediction: { question: `Who reads ${PASSWORD}?`, wrong: [`Nobody reads ${PASSWORD}`] },
  });
  const source = await written();
  const [, password, pin] = /POSTGRES_PASSWORD=(\w+) -e PIN=(\w+)/.exec(source)!;
  expect(source).not.toContain(PASSWORD);
  expect(source).toContain(`The database password is ${password}. Set PIN=${pin} in week 7.`);
  expect(stored()).toEqual([source]);

  setPrivateValues(true);
  expect(await written()).toContain(`The database password is ${PASSWORD}.`);
  setPrivateValues(false);
  expect(await written()).toBe(source);
  expect(stored()).toEqual([source]);
});
