// @module-tag slow
/** Checks that the lesson on load is true at any pace, and its challenge cannot be dodged. */
import { describe, expect, test } from 'vitest';
import { solutionOf } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { taskLoadsOf } from '../../course/goals/state-checks.ts';
import { runTrial } from '../../course/trials/trials.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { complaintsOf } from '../fixtures/visited.ts';
import { courseLessons } from './course-files.ts';

const lesson = courseLessons().find(({ id }) => id === 'rush-hour');

function figuresOf({ world }) {
  const snapshot = world.snapshot();
  const tasks = taskLoadsOf('vote', snapshot);
  const { applications } = snapshot.visitors;
  return {
    queues: tasks.map(({ waiting }) => waiting),
    hosts: [...new Set(tasks.map(({ machine }) => machine))],
    rate: tasks.reduce((sum, { answering }) => sum + answering, 0),
    uncounted: applications[0].tallies[0].uncounted,
    complaints: complaintsOf(applications),
  };
}

test.each([10, 45])('the answers are true for a student who stays %i s on each step', async (seconds) => {
  const player = await LessonPlayer.begin(lesson);
  const seen = [];
  for (const step of lesson.steps.slice(0, -2)) {
    player.watch(step);
    for (const move of [...(step.run ?? []).map(parseMove), ...solutionOf(step)]) await player.play(move);
    await player.pass(3);
    const first = figuresOf(player);
    expect(await player.passUntilDone(60), step.title).toBe(true);
    await player.pass(seconds);
    seen.push({ first, ...figuresOf(player) });
  }
  const [rush, second, full, joined, spread, behind, caughtUp, lost, checked] = seen;
  expect(rush).toMatchObject({ rate: 10, queues: { length: 1 } });
  expect(second.first.queues[0]).toBeGreaterThan(40);
  expect(second.first.queues[1]).toBeLessThan(5);
  expect(second.complaints).toEqual([]);
  for (const { rate, hosts } of [full, joined, lost]) {
    expect(Math.abs(rate - 20)).toBeLessThan(2);
    expect(hosts).toEqual(['node2']);
  }
  expect(spread).toMatchObject({ hosts: ['node2', 'node3'], complaints: [] });
  expect(behind.uncounted).toBeGreaterThan(2 * seconds);
  expect(caughtUp.uncounted).toBe(0);
  for (const { complaints } of [lost, checked]) expect(complaints.join()).toContain('Voting');
});

describe('the challenge', () => {
  const join = (host) => `${host}: docker swarm join --token {{worker-token}} 192.168.99.101:2377`;
  const service = (command) => `node1: docker service ${command}`;
  const scale = service('scale -d vote=6 worker=2');
  const freeWorker = service('create -d --network poll --name free bretfisher/examplevotingapp_worker:java');

  test.each([
    ['a spare node', [join('node4'), scale], /stay served/],
    ['no spare node', ['visitors 0', scale], /node\d fails in a rush hour.*queue is at vote/],
    ['an idle node', [service('scale vote=2 worker=2'), join('node4')], /a rush hour.*half a second/],
    ['one worker', [join('node4'), service('scale -d vote=6')], /count .* too low/],
    ['no cost', [scale, service('update -d --label-rm swarmscope.cpu vote')], /vote must keep its cost/],
    ['a hidden cost', [service('update -d --container-label-add swarmscope.cpu=1ms worker')], /worker must keep/],
    ['a free worker', [service('scale -d vote=6'), freeWorker], /worker must handle 24/],
    ['fewer votes', [scale, service('update -d --label-rm swarmscope.visits vote')], /vote must handle 24/],
    ['no result page', [join('node4'), scale, service('scale -d result=0')], /requests have failed/],
  ])('says what it saw with %s', async (name, actions, saw) => {
    const { holds, saw: said } = await verdictAfter(actions);
    expect(said).toMatch(saw);
    expect(holds).toBe(name === 'a spare node');
  });

  test('refuses nodes with more cores than it allows', async () => {
    expect(await verdictAfter([], { cores: 1 })).toEqual({ holds: false, saw: expect.stringContaining('has 2 cores') });
  });

  async function verdictAfter(actions, changes = {}) {
    const player = await LessonPlayer.begin(lesson);
    const cost = service('update -d --label-add swarmscope.cpu=62ms worker');
    for (const action of [join('node3'), cost, ...actions]) await player.play(parseMove(action));
    return runTrial({ ...lesson.steps.at(-2).goals[1].check, ...changes }, player.sandbox);
  }
});
