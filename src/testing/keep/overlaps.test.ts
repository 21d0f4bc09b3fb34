// @module-tag slow
/** A chapter's title, answers and verdict fit a line that acts several times, and actions whose stories overlap. */
import { expect, test, vi } from 'vitest';
import { tickedOf, withChapter } from '../../course/keep/draft.ts';
import { answerOf, wrongAnswersOf } from '../../course/keep/write-lesson.ts';
import { recapOf } from '../../ui/app/course/chapter-recap.ts';
import { verdictOf } from '../../ui/features/keep/verdict.ts';
import { LectureStudent } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 120_000 });

function answersIn({ draft, replay }: Kept, index: number): { right: string; wrong: readonly string[] } {
  const result = { ...replay.chapters[index]!, recap: recapOf(replay.chapters[index]!) };
  return { right: answerOf(result)[0], wrong: wrongAnswersOf(tickedOf(draft)[index]!, result) };
}

const printedFor = ({ page }: LectureStudent): string =>
  page.received.flatMap((message) => (message.type === 'terminal-output' ? message.data : [])).join('');

test('a loop that scales three times is one change, and prints while it runs', async () => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.type('for i in 1 2 3; do docker service scale -d web=$((6+i)); sleep 5; done', 30);
  await teacher.type('docker service create -d --name cache redis:7', 20);
  await teacher.type('docker service scale -d web=2 cache=2', 20);
  const kept = await teacher.keep(undefined, true);
  expect(kept.lesson.steps.map(({ title }) => title)).toEqual([
    'web scales to 9',
    'The service cache',
    'Scaling web and cache',
  ]);
  expect(answersIn(kept, 0)).toEqual({
    right: 'web was scaled from 6 to 9 replicas.',
    wrong: [
      'web was scaled from 6 to 15 replicas.',
      'web was scaled from 6 to 9 replicas, and all its tasks were restarted.',
    ],
  });
  const student = await new LectureStudent(kept.lesson).open();
  await student.page.call({ call: 'begin-line', line: 0 });
  await student.page.talk(7);
  expect(printedFor(student)).toMatch(/done\r\nweb scaled to 7\r\nweb scaled to 8\r\n$/);
  await student.enter(1);
  expect(printedFor(student).match(/web scaled to \d/g)).toHaveLength(3);
});

async function withFailureDuringUpdate(): Promise<Teacher> {
  const teacher = await Teacher.at('3+2');
  await teacher.type('docker service create --name api --replicas 6 nginx:1.26', 30);
  await teacher.press('docker service update --update-delay 5s --image nginx:1.27 api\r', 14);
  await teacher.type('docker-machine kill node4', 150, 'node2');
  return teacher;
}

test('a failure during an update', async () => {
  const teacher = await withFailureDuringUpdate();
  const kept = await teacher.keep();
  expect([kept.draft.chapters[1]!.moves[0], kept.replay.difference]).toEqual([
    expect.not.stringContaining(' -d '),
    null,
  ]);
  const { right, wrong } = answersIn(kept, 2);
  expect(right).toMatch(/^(?!.*updat).*node4/i);
  expect(wrong).toContain('The tasks of node4 are not replaced, and stay missing.');

  const { draft, replay, lesson } = await teacher.keep((whole) => withChapter(whole, 2, { isTicked: false }));
  const chapters = new Map(
    tickedOf(draft).map(({ key }, index) => [key, { ...replay.chapters[index]!, recap: ['', ''] as const }]),
  );
  expect(verdictOf(draft, { ...replay, plan: '', chapters }, lesson, '').text).toBe(
    'Without “node4 loses power”, the lesson ends differently. node4 was “off down active worker” in class, and is “ready active worker” in the replay.',
  );
});

test("a student's command during an election runs with time, and so waits for its answer", async () => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.type('docker-machine kill node1', 70, 'node2');
  const kept = await teacher.keep();
  expect(answersIn(kept, 0).wrong).toContain('The swarm never elects a new leader without node1.');
  const student = await new LectureStudent(kept.lesson).open();
  await student.page.call({ call: 'begin-line', line: 0 });
  await student.page.talk(10);
  student.page.send({ type: 'terminal-input', host: 'node3', data: 'docker service ls\r' });
  await student.page.talk(0.1);
  expect((await student.page.call({ call: 'running-command', host: 'node3' })).command).toBe('docker service ls');
  expect(printedFor(student)).not.toContain('With time running');
});

test('a variable is not among the commands that matter in an exercise', async () => {
  const teacher = await Teacher.at('first-swarm');
  await teacher.type('N=5', 2);
  await teacher.type('docker service scale -d web=$N', 20);
  const { replay } = await teacher.keep((draft) => withChapter(draft, 0, { form: 'exercise' }), true);
  expect(replay.chapters[0]!.tried).toMatchObject({ fault: null, needed: 1 });
});
