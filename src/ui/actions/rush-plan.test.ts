// @module-tag slow
import { expect, test } from 'vitest';
import { ambientOrder } from '../../protocol/network-call.ts';
import { Visited } from '../../testing/fixtures/visited.ts';
import { planRushHour, type RushObstacle, type RushPlan, rushTargets } from './rush-plan.ts';

async function clusterOf(scenario: string, visitors = false, command = ''): Promise<Visited> {
  const user = new Visited(scenario);
  user.world.startLoad({ ...ambientOrder(2), visitors });
  if (command) await user.ok('node1', `docker service ${command}`);
  await user.wait(10);
  return user;
}

function planFor({ world }: Visited, service: string): RushPlan | RushObstacle {
  const snapshot = world.snapshot();
  return planRushHour(snapshot, rushTargets(snapshot, []).find((target) => target.service.name === service)!);
}

const queuesOf = ({ world }: Visited): number[] => world.snapshot().taskLoads!.map(({ waiting }) => waiting);

test.each([
  ['first-swarm', false, '', 'web', 200, 35, 9],
  ['first-swarm', false, 'scale web=1', 'web', 200, 7, 3],
  ['3+2', false, 'create --name a --replicas 2 --limit-cpu 0.1 -p 80:80 nginx', 'a', 20, 13, 4],
  ['voting-app', false, '', 'vote', 200, 13, 5],
  ['voting-app', true, '', 'vote', 200, 40, 5],
  ['voting-app', true, '', 'result', 200, 10, 4],
])(
  '%s (visitors: %s) %s: %s queues within 5 s, and a few replicas end that',
  async (scenario, visitors, command, service, costMs, perSecond, replicas) => {
    const user = await clusterOf(scenario, visitors, command);
    const plan = planFor(user, service) as RushPlan;
    expect(plan).toMatchObject({ costMs, perSecond, calmRate: 2 });
    user.world.startLoad({ ...ambientOrder(perSecond), rushHour: plan });
    await user.ok('node1', plan.command!);
    await user.wait(5);
    expect(Math.max(...queuesOf(user))).toBeGreaterThanOrEqual(4);
    await user.wait(5);
    expect(Math.max(...queuesOf(user))).toBeGreaterThan(user.world.machines.length);
    await user.ok('node1', `docker service scale -d ${service}=${replicas}`);
    await user.wait(30);
    // Each node has its own round robin, so a task can get one request from each in a row.
    expect(Math.max(...queuesOf(user))).toBeLessThan(user.world.machines.length);
  },
);

test.each([
  ['keeps a cost', 'update --label-add swarmscope.cpu=70ms web', { costMs: 70, perSecond: 100, command: null }],
  ['replaces a cost that is too low', 'update --label-add swarmscope.cpu=1ms web', { costMs: 200, perSecond: 35 }],
  [
    "keeps a container's cost",
    'update --update-parallelism 0 --container-label-add swarmscope.cpu=20ms web',
    { perSecond: 350, command: null },
  ],
  ['counts the cores of full nodes', 'scale web=20', { costMs: 100, perSecond: 120 }],
  ['sends nothing to another service', 'create --name a -p 81:80 nginx', { perSecond: 35, serviceRate: 35 }],
  ['ignores a port that has never had a task', 'create --name a --replicas 0 -p 81:80 nginx', { perSecond: 35 }],
])('the plan %s', async (_, command, expected) => {
  expect(planFor(await clusterOf('first-swarm', false, command), 'web')).toMatchObject(expected);
});

test('a high rate is raised further, and stopped visitors keep their weights', async () => {
  const user = await clusterOf('voting-app', true);
  const load = user.world.startLoad(ambientOrder(50));
  expect(planFor(user, 'vote')).toMatchObject({ costMs: 100, perSecond: 80, calmRate: 50 });
  user.world.stopLoad(load);
  expect(planFor(user, 'vote')).toMatchObject({ costMs: 200, perSecond: 40, calmRate: 2 });
});

test('it names what is in the way', async () => {
  const user = await clusterOf('first-swarm', false, 'create --name idle --replicas 0 -p 81:80 nginx');
  expect(planFor(user, 'idle')).toBe('no-task');
  await user.ok('node1', 'docker service create --name fast --container-label swarmscope.cpu=1ms -p 82:80 nginx');
  expect(planFor(user, 'fast')).toBe('too-fast');
  user.powerOff('node2');
  user.powerOff('node3');
  expect(planFor(user, 'web')).toBe('no-leader');
});
