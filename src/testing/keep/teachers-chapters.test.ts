// @module-tag slow
/** The chapters are what the teacher has done and asked, and their wrong answers could be believed. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { editedDraft, withWordsOnClients } from '../../course/keep/edits.ts';
import { ambientOrder, DEFAULT_CLIENT_RATE } from '../../protocol/network-call.ts';
import { MANAGERS_TABLE } from '../../protocol/what-if.ts';
import { playedUpTo } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 60_000 });

const titlesOf = ({ draft }: Kept): string[] => draft.chapters.map(({ title }) => title);
const wrongAnswersIn = ({ lesson }: Kept) =>
  lesson.steps.map(({ predict }) => predict?.answers.filter((_, index) => index !== predict.right));

test('the visitors that a scenario opens with are in the lesson, and are no chapter', async () => {
  const teacher = new Teacher();
  await teacher.call({ call: 'load', start: 'first-swarm', clients: 'visitors', paused: true });
  const { now } = await teacher.snapshot();
  await teacher.type('docker service scale web=2', 10);
  const kept = await teacher.keep();
  expect([titlesOf(kept), kept.lecture.actions, kept.replay.difference]).toEqual([['web scales to 2'], 1, null]);
  expect(kept.replay.chapters[0]!.recaps[0]!.visitors).toBeDefined();
  expect((await playedUpTo(kept.lesson, 1)).world.snapshot().visitors).toBeDefined();
  // 2.0.0 listed them as a chapter, on which a teacher could write.
  const edit = { is: 'change', chapter: `${now} clients 0`, change: { words: 'People visit.' } } as const;
  expect(
    editedDraft(kept.lecture, '', withWordsOnClients(kept.lecture, [edit])).chapters.map(({ words }) => words),
  ).toEqual(['People visit.']);
});

test('the clients that a button gives to a new service are no chapter, and the teacher’s own are', async () => {
  const teacher = await Teacher.at('1+1');
  await teacher.type('docker service create -d --name web -p 80:80 nginx:1.26', 1);
  await teacher.call({ call: 'load-start', order: ambientOrder(DEFAULT_CLIENT_RATE), continues: true });
  await teacher.talk(20);
  await teacher.call({ call: 'load-start', order: ambientOrder(9) });
  await teacher.talk(2);
  expect(titlesOf(await teacher.keep())).toEqual(['The service web', "Set the clients' requests per second to 9"]);
});

test('the table of managers is a chapter where it was shown', async () => {
  const teacher = await Teacher.at('1+1');
  const showTable = async (): Promise<void> => {
    const { now: actedAt } = await teacher.snapshot();
    const words = {
      title: 'How many?',
      answer: ['An odd number.', 'It survives as much.'],
      wrong: ['An even number.'],
    };
    await teacher.call({ call: 'note', note: { is: 'asked', actedAt, setting: MANAGERS_TABLE, ...words } });
  };
  await showTable();
  expect(titlesOf(await teacher.keep())).toEqual(['How many?']);
  await teacher.type('docker node promote node2', 100);
  expect(titlesOf(await teacher.keep())).toEqual(['How many?', 'Promoting node2']);
  await showTable();
  const kept = await teacher.keep();
  expect(titlesOf(kept)).toEqual(['Promoting node2', 'How many?']);
  expect(kept.lesson.steps[1]!.predict).toMatchObject({
    experiment: { setting: MANAGERS_TABLE },
    because: 'It survives as much.',
  });
  expect(kept.source).not.toContain('action: latest');
});

test('wrong answers name what the right one names, and have a figure if it has one', async () => {
  const teacher = await Teacher.at('1+2');
  await teacher.type('docker service create -d --name web --replicas 3 nginx:1.26', 20);
  await teacher.type('docker service scale -d web=4', 15);
  await teacher.type('docker service update -d --image nginx:1.27 web', 60);
  await teacher.type('docker-machine kill node3', 40);
  await teacher.type('docker service craete', 2);
  const kept = await teacher.keep(
    (draft) => ({
      ...draft,
      chapters: draft.chapters.map((chapter) => ({ ...chapter, form: 'prediction', isTicked: true })),
    }),
    true,
  );
  const duration = expect.stringMatching(/^web was updated in [\d.]+\ss\.$/);
  expect(wrongAnswersIn(kept)).toEqual([
    ['web was created, and waits to be started.'],
    ['web was scaled from 3 to 7 replicas.', 'web was scaled from 3 to 4 replicas, and all its tasks were restarted.'],
    [duration, duration],
    [
      'The tasks of node3 are not replaced, and stay missing.',
      'The containers of node3 have moved to other nodes, with their memory.',
    ],
    ['Docker accepts the command.'],
  ]);
});

test('a What if gets the opposite outcome and other figures, or is no question', async () => {
  const teacher = await Teacher.at('1+1');
  const { now: actedAt } = await teacher.snapshot();
  await teacher.type('docker-machine kill node2', 30);
  const ask = (setting: string, right: string, wrong: string[]) =>
    teacher.call({ call: 'note', note: { is: 'asked', actedAt, title: setting, setting, answer: [right], wrong } });
  await ask('heartbeat', 'node2 is Down 12 s sooner.', ['node2 is Down 12 s later.']);
  await ask('nothing', 'No luck was needed.', []);
  const [, withFigure, without] = wrongAnswersIn(await teacher.keep());
  expect(withFigure!.toSorted()).toEqual([
    'node2 is Down 12 s later.',
    'node2 is Down 4 s later.',
    'node2 is Down 4 s sooner.',
  ]);
  expect(without).toBeUndefined();
});

test('a saved table of managers keeps its wrong answers', async () => {
  const teacher = new Teacher();
  const file = readFileSync(new URL('../testdata/saved-v2/managers-table.json', import.meta.url), 'utf8');
  expect(await teacher.call({ call: 'open', moment: { file } })).toMatchObject({ failure: null });
  expect(wrongAnswersIn(await teacher.keep())).toEqual([undefined, ['An even number.']]);
});
