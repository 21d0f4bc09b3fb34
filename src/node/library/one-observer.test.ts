// @module-tag slow
/** The harms that the observer finds, as `whatIf` and `failureTest` report them. */
import { expect, test } from 'vitest';
import { createSwarm, type Swarm } from './index.ts';

const REDIS = '--name db --mount src=data,dst=/data redis redis-server --appendonly yes';

async function run(swarm: Swarm, host: string, command: string): Promise<void> {
  expect(await swarm.run(host, command)).toMatchObject({ exit: 0 });
}

/** Returns the host of the database, which has three keys unless it is to stay empty. */
async function createRedis(swarm: Swarm, options: string, isEmpty = false): Promise<string> {
  await run(swarm, 'node1', `docker service create ${options} ${REDIS}`);
  const host = (await swarm.snapshot()).tasks.find(({ serviceName }) => serviceName === 'db')!.machine!;
  for (const key of isEmpty ? [] : ['a', 'b', 'c'])
    await run(swarm, host, `docker exec $(docker ps -qf name=db) redis-cli set ${key} 1`);
  return host;
}

test('data is lost with its disk, even if no other container starts', async () => {
  const swarm = await createSwarm();
  await createRedis(swarm, '--constraint node.hostname==node4');
  await swarm.fault('disk-lost', 'node4');
  const [{ runs }] = (await swarm.whatIf({ runs: 1 })).variants;
  expect(runs[0]).toMatchObject({ lostData: 3, recovered: null, harms: ['data-lost', 'never-recovers'] });
});

test('a job that a dead node blocks never recovers, and lacked no task before', async () => {
  const swarm = await createSwarm();
  await run(swarm, 'node1', 'docker service create -d --name job --mode replicated-job alpine sleep 3000');
  await swarm.time.advance(20);
  const { tasks } = await swarm.snapshot();
  await swarm.fault('power-off', tasks.find(({ serviceName }) => serviceName === 'job')!.machine!);
  const { variants, notes } = await swarm.whatIf({ runs: 1 });
  expect([variants[0].runs[0].recovered, notes]).toEqual([null, []]);
});

test('a global service adds no minute to a recovery', async () => {
  const swarm = await createSwarm();
  await run(swarm, 'node1', 'docker service rm web');
  await run(swarm, 'node1', 'docker service create --name agent --mode global nginx');
  await swarm.fault('power-off', 'node5');
  const [{ runs }] = (await swarm.whatIf({ runs: 80 })).variants;
  expect(runs.filter(({ recovered }) => recovered === null || recovered > 30)).toEqual([]);
});

test('a run that is cut off is told from one that never ends', async () => {
  const swarm = await createSwarm();
  await run(swarm, 'node4', 'docker kill $(docker ps -q)');
  const changes = {
    late: ['docker service update --restart-delay 1h web'],
    never: ['docker service update --restart-condition none web'],
  };
  const { variants, notes } = await swarm.whatIf({ changes, runs: 1 });
  expect(variants[1].runs[0]).toMatchObject({ recovered: 900, isCutOff: true });
  expect(variants[2].runs[0]).toEqual({ noticed: expect.any(Number), recovered: null, harms: ['never-recovers'] });
  expect(notes).toEqual(['late: The only run was cut off after 15 minutes, while the swarm was still at work.']);
});

test.each(['sleep 400; docker node promote node4', 'wait 400'])(
  'a change that does not return says so: %s',
  async (line) => {
    const swarm = await createSwarm();
    await swarm.fault('power-off', 'node5');
    const { notes } = await swarm.whatIf({ changes: { slow: [line] }, runs: 1 });
    expect(notes).toEqual([`“${line}” had not returned after 5 minutes, and was interrupted.`]);
  },
);

const FAILURES = { 'data-lost': 'data', 'two-writers': 'data', 'tasks-missing': 'never' };

test.each([
  [1, '--constraint node.role==worker', false, ['data']],
  [2, '--constraint node.role==worker', true, ['data']],
  [3, '--constraint node.hostname==node4', false, ['never']],
  [4, '--constraint node.role==worker --replicas 2', false, ['data']],
  [5, '--constraint node.role==worker --restart-condition none', false, ['never']],
  [6, '--constraint node.role==worker --mode global', false, ['data']],
])('What if and the failure test find the same harm: seed %d, %s', async (seed, options, isEmpty, expected) => {
  const swarm = await createSwarm({ seed });
  await run(swarm, 'node1', 'docker service rm web');
  const host = await createRedis(swarm, options, isEmpty);
  const { experiments } = await swarm.failureTest();
  const tested = experiments
    .filter(({ id }) => id === `node:${host}` || id.startsWith('start'))
    .flatMap(({ failures }) => failures.map(({ is }) => FAILURES[is] ?? is));
  await swarm.fault('power-off', host);
  const [{ runs }] = (await swarm.whatIf({ runs: 1 })).variants;
  const asked = (runs[0].harms ?? []).flatMap((harm) => /^(data|never)/.exec(harm)?.[0] ?? []);
  expect([[...new Set(asked)], [...new Set(tested)]]).toEqual([expected, expected]);
});
