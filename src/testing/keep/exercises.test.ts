// @module-tag slow
/** A chapter becomes an exercise whose goals check the outcome, or a question whose answer is what happened. */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { buttonsOf, correctAnswers } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { challengeOf, gradedSteps } from '../../course/grading/challenge.ts';
import { type Draft, type DraftChapter, draftOf, planOf } from '../../course/keep/draft.ts';
import { Student } from '../classroom/student.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const inForms =
  (...forms: DraftChapter['form'][]) =>
  (draft: Draft): Draft => ({
    ...draft,
    chapters: draft.chapters.map((chapter, index) => ({ ...chapter, form: forms[index] ?? 'plain' })),
  });

const VOTE = 'docker service create --name vote -p 80:80 --network front --replicas 2 bretfisher/examplevotingapp_vote';
const REDIS = 'docker service create --name redis --network front --constraint node.role==worker redis:3.2';

describe('a lecture with three exercises and a question', () => {
  let kept: Kept;
  beforeAll(async () => {
    const teacher = await Teacher.at('1+2');
    await teacher.type('docker network create -d overlay front');
    await teacher.type('cd examples');
    await teacher.type(VOTE, 20);
    await teacher.type(REDIS, 20);
    await teacher.type('docker service ls');
    await teacher.type('docker service update --env-add OPTION_A=Tea --update-delay 2s vote', 40);
    await teacher.type('docker node update --availability drain node3', 20);
    kept = await teacher.keep(inForms('exercise', 'exercise', 'exercise', 'prediction'));
  });

  test('the goals need each command that matters, and the commands are hidden', () => {
    const tried = kept.replay.chapters.map((chapter) => chapter.tried!);
    expect(tried.map(({ fault }) => fault)).toEqual([null, null, null, null]);
    expect(tried.slice(0, 3).map(({ needed }) => needed)).toEqual([1, 2, 1]);
    expect(gradedSteps(kept.lesson)).toEqual([0, 1, 2]);
    // Only the change of directory that an earlier chapter made is offered.
    expect(kept.lesson.steps.slice(0, 3).map(buttonsOf)).toEqual([
      [],
      [],
      [parseMove('node1: cd /home/docker/examples')],
    ]);
    expect(tried[1]!.goals.map(({ say }) => say)).toEqual([
      'Running vote tasks: 2',
      'vote uses the image bretfisher/examplevotingapp_vote:latest',
      'Running redis tasks: 1',
      'redis uses the image redis:3.2',
      'vote has `--publish 80:80 --network front`',
      'redis has `--network front --constraint node.role==worker`',
    ]);
  });

  test.each<[string, string[], boolean]>([
    ['as in class', [VOTE, REDIS], true],
    [
      'in another right way',
      [
        "docker service create -d --name redis --constraint 'node.role == worker' redis:3.2",
        'docker service update --network-add front redis',
        'docker service create --name vote --network front --publish published=80,target=80 bretfisher/examplevotingapp_vote',
        'docker service scale vote=2',
      ],
      true,
    ],
    ['by half', [VOTE], false],
    ['without the network', [VOTE.replace(' --network front', ''), REDIS], false],
    ['by doing nothing', [], false],
  ])('the second is graded when it is solved %s', async (_, commands, isSolved) => {
    const student = await new Student(challengeOf(kept.lesson, 1)).begin(7);
    await (await student.play(commands.map((command) => parseMove(`node1: ${command}`)))).wait(20);
    expect(await student.replay(await student.record())).toMatchObject({ isSolved, match: 'exact' });
  });

  test('the right answer is the recap, and the verdict waits for the goals', () => {
    const { predict, goals } = kept.lesson.steps[3]!;
    expect(correctAnswers(predict!).map((index) => predict!.answers[index])).toEqual([
      expect.stringContaining('node3'),
    ]);
    expect(predict!.answers).toHaveLength(3);
    expect(goals!.map(({ say }) => say)).toEqual(['node3 is set to Drain']);
  });
});

test('a chapter whose outcome no goal can check is no exercise', async () => {
  const teacher = await Teacher.at('1+1');
  await teacher.type('docker service create --name web nginx:1.26', 10);
  await teacher.type('docker service ls');
  await teacher.type('docker kill $(docker ps -q) || ssh node2 docker kill $(ssh node2 docker ps -q)', 20);
  await teacher.type('docker service update --replicas 2 web', 20);
  await teacher.call({ call: 'fault', fault: { kind: 'link-cut', from: 'node2', to: 'node1' } });
  await teacher.talk(2);
  const join = (draft: Draft): Draft => {
    const [created, killed, scaled, cut] = inForms('plain', 'exercise', 'exercise')(draft).chapters;
    const moves = [...scaled!.moves, cut!.moves[0]!];
    return {
      ...draft,
      chapters: [created!, killed!, { ...scaled!, moves, times: [...scaled!.times, cut!.times[0]!] }],
    };
  };
  const lecture = (await teacher.call({ call: 'read-lecture', run: '', privateValues: true })).lecture!;
  const plan = planOf(lecture, join(draftOf(lecture, '')));
  const { chapters } = (await teacher.call({ call: 'replay-lecture', run: '', plan })).replay!;
  expect(chapters.map(({ tried }) => tried?.fault)).toEqual([
    undefined,
    { is: 'none' },
    { is: 'loose', move: '!link-cut node2 node1' },
  ]);
});
