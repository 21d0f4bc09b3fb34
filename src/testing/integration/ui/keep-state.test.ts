// @module-tag slow
/** The Keep screen's state, with a session in place of the worker. */
import { beforeEach, expect, test, vi } from 'vitest';
import { recapOf } from '../../../ui/app/course/chapter-recap.ts';
import {
  beginKeeping,
  changeChapter,
  decideOnWords,
  includeTexts,
  renameLesson,
  undoEdit,
  useKeep,
} from '../../../ui/features/keep/keep-state.ts';
import { undecidedWordsVerdict } from '../../../ui/features/keep/missing-values.ts';
import { deleteUserLesson, useUserLessons } from '../../../ui/player/store/user-lessons.ts';
import { useCluster } from '../../../ui/state/cluster-store.ts';
import { saveKeepDraft, useKeepDraft } from '../../../ui/state/keep-draft.ts';
import { Teacher } from '../../keep/teacher.ts';
import sample from '../../testdata/saved-activities/keep-draft.json' with { type: 'json' };

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });
vi.mock('../../../ui/state/worker-client.ts', () => ({
  call: (call: never) => teacher.call(call),
  onSession: () => {},
}));

const PASSWORD = 'Sommer2026xK9';
let teacher: Teacher;

const stored = (): string[] => useUserLessons.getState().lessons.map(({ source }) => source!);

function written(): Promise<string> {
  const source = ({ isWriting, lesson } = useKeep.getState()) => !isWriting && lesson?.source;
  return vi.waitUntil(() => source(), { timeout: 100_000 }) as Promise<string>;
}

const textIds = (isKept = ({ beginsTicked }) => beginsTicked): string[] =>
  useKeep
    .getState()
    .texts.filter(isKept)
    .map(({ id }) => id);

/** The teacher takes the texts that begin ticked. */
async function open(): Promise<string> {
  await beginKeeping(recapOf);
  expect(useKeep.getState()).toMatchObject({ isAsking: true, lecture: null });
  includeTexts(textIds());
  return written();
}

beforeEach(async () => {
  for (const { id } of useUserLessons.getState().lessons) deleteUserLesson(id);
  useCluster.setState(({ sessionNumber }) => ({ sessionNumber: sessionNumber + 1 }));
  teacher = await Teacher.at('1+1');
  await teacher.type(`docker service create -d --name db -e POSTGRES_PASSWORD=${PASSWORD} -e PIN=77 postgres:16`, 20);
  await open();
});

test('every text that the teacher types gets the placeholders of the commands', async () => {
  renameLesson(`Week ${PASSWORD}`);
  changeChapter(0, {
    title: `Use ${PASSWORD}`,
    words: `The database password is ${PASSWORD}. Set PIN=77 in week 77.`,
    form: 'prediction',
    prediction: { question: `Who reads ${PASSWORD}?`, wrong: [`Nobody reads ${PASSWORD}`] },
  });
  const source = await written();
  const [, password, pin] = /POSTGRES_PASSWORD=(\w+) -e PIN=(\w+)/.exec(source)!;
  expect(source).not.toContain(PASSWORD);
  expect(source).toContain(`The database password is ${password}. Set PIN=${pin} in week 77.`);
  expect(stored()).toEqual([source]);

  includeTexts(textIds(() => true));
  expect(await written()).toContain(`The database password is ${PASSWORD}.`);
  includeTexts(textIds());
  expect(await written()).toBe(source);
  expect(stored()).toEqual([source]);
});

test('a private value in the words awaits a decision, and may stay there without entering the commands', async () => {
  await teacher.type('docker service create -d --name web -e STAGE=staging-two nginx', 20);
  await open();
  renameLesson('Swarm in staging-two');
  changeChapter(0, { words: `Use ${PASSWORD}.` });
  await written();
  const [stage, password] = ['staging-two', PASSWORD].map(
    (text) => useKeep.getState().repeated.find((one) => one.text === text)!,
  );
  const verdict = () => undecidedWordsVerdict(useKeep.getState().repeated, useKeep.getState().wordChoices);
  expect(verdict()).toEqual({ is: 'broken', text: expect.stringMatching(/POSTGRES_PASSWORD.*STAGE/) });
  expect(stored().join()).not.toContain('staging-two');

  decideOnWords(stage.id, true);
  expect(verdict()!.text).not.toContain('STAGE');
  decideOnWords(password.id, false);
  const source = await written();
  expect(verdict()).toBeNull();
  expect(source).toMatch(/Swarm in staging-two.*Use placeholder\d.*STAGE=placeholder/s);
  expect(source).not.toContain(PASSWORD);
  expect([await reload(), verdict()]).toEqual([source, null]);
});

test('the goals of an exercise ask for a value once it is included', async () => {
  changeChapter(0, { form: 'exercise' });
  expect(await written()).toMatch(/say: .*PIN.*placeholder/);
  includeTexts(textIds(({ name, beginsTicked }) => beginsTicked || name === 'PIN'));
  expect(await written()).toMatch(/say: .*PIN.*77/);
});

test('the edits stay when the lecture goes on, and the earlier lesson is not overwritten', async () => {
  renameLesson('Week 7');
  changeChapter(0, { words: 'Start a database.', form: 'exercise' });
  const first = await written();
  expect(await open()).toBe(first);
  expect(stored()).toEqual([first]);

  await teacher.type('docker service scale -d db=2', 20);
  await open();
  expect(useKeep.getState().draft).toMatchObject({
    title: 'Week 7',
    chapters: [
      { words: 'Start a database.', form: 'exercise' },
      { words: '', form: 'plain' },
    ],
  });
  expect(stored()).toEqual([first]);
  changeChapter(1, { words: 'Two of them.' });
  const second = await written();
  expect(stored()).toEqual([first, second]);
});

/** The page loses its state, and the autosave returns what it was given. */
function reload(keepDraft: unknown = JSON.parse(JSON.stringify(useKeepDraft.getState().keepDraft))): Promise<string> {
  useCluster.setState(({ sessionNumber }) => ({ sessionNumber: sessionNumber + 1 }));
  saveKeepDraft(keepDraft);
  return open();
}

test('after a reload, the edits continue in the same lesson, and can be undone', async () => {
  renameLesson('Week 7');
  changeChapter(0, { words: `Use ${PASSWORD}.` });
  const before = await written();
  expect(await reload()).toBe(before);
  undoEdit();
  const undone = await written();
  expect(undone).not.toContain('Use placeholder');
  expect(stored()).toEqual([undone]);
});

test('a saved draft opens, whatever is unknown or damaged in it', async () => {
  await teacher.type('docker service scale -d db=2', 20);
  await reload({ ...sample, edits: [{ is: 'from a later release' }, ...sample.edits] });
  expect(useKeep.getState().draft).toMatchObject({
    title: 'Week 7',
    chapters: [{ title: 'Two databases', words: 'Start one.', form: 'prediction', prediction: { wrong: ['None'] } }],
  });
  await reload({ edits: 7 });
  expect(useKeep.getState().draft!.chapters).toHaveLength(2);
});

test('texts are not stored if another cluster has opened before they are masked', async () => {
  changeChapter(0, { words: `Use ${PASSWORD}.` });
  useCluster.setState(({ sessionNumber }) => ({ sessionNumber: sessionNumber + 1 }));
  await teacher.call({ call: 'load', start: '1+1', paused: true });
  expect([stored(), useKeepDraft.getState().keepDraft]).toEqual([[], undefined]);
});
