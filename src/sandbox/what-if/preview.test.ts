// @module-tag slow
/** A preview runs on a copy and leaves the simulation untouched. */

import { beforeEach, describe, expect, test } from 'vitest';
import type { Cluster } from '../../engine/cluster.ts';
import { createCluster, restoreCluster } from '../../images/clusters.ts';
import type { Preview } from '../../protocol/preview.ts';
import { CommandRunner } from '../commands/command-runner.ts';
import { createMessageTurn } from '../simulation/message-turn.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { previewCommand } from './preview.ts';

const turn = createMessageTurn();
const platform = {
  wallNow: () => 0,
  turn,
};

const hosts = [1, 2, 3, 4, 5].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` }));

let cluster: Cluster;
let runner: CommandRunner;

beforeEach(async () => {
  cluster = createCluster({
    name: 'test',
    title: 'test',
    seed: 4,
    profile: 'docker',
    hosts,
    managers: 3,
    workers: 2,
    services: [{ name: 'web', image: 'nginx:1.26', replicas: 6 }],
  });
  const driver = new WorldDriver(cluster, { turn });
  runner = new CommandRunner(driver, hosts);
});

async function preview(command: string, host = 'node1', before = ''): Promise<Preview> {
  if (before !== '') await runner.run(host, before, 100, 60);
  const shell = runner.createShell(host)!;
  return previewCommand({ world: cluster, runner, platform }, { host, command, shell });
}

const words = (found: Preview) => found.verdicts.map(({ text, grave }) => `${grave ? '! ' : ''}${text}`);

describe('a preview', () => {
  test('of a drain says whose data stays behind, and where', async () => {
    const redis = '--constraint node.role==worker --mount src=data,dst=/data redis redis-server --appendonly yes';
    await runner.run('node1', `docker service create --name db ${redis}`, 100, 60);
    const host = cluster.snapshot().tasks.find(({ serviceName }) => serviceName === 'db')!.machine!;
    await runner.run(host, 'docker exec $(docker ps -qf name=db) redis-cli set a 1', 100, 60);
    expect(words(await preview(`docker node update --availability drain ${host}`))[0]).toBe(
      `! db would leave 1 key behind on ${host}.`,
    );
  });

  test.each<[command: string, ...verdicts: string[]]>([
    ['docker service rm web', '! The service web would be removed, with its 6 tasks.'],
    ['docker service scale web=2', 'web would have 2/2 replicas.'],
    ['docker service ls', 'No node, service or volume would be lost within 30 s.'],
    ['docker run -it --rm alpine true', 'No node, service or volume would be lost within 30 s.'],
    ['docker service rm nosuch', '! The command would fail: Error response from daemon: service nosuch not found'],
    ['docker service rm --forse web', '! The command would fail: unknown flag: --forse'],
    ['docker service update --image ngnix web', '! The command would end with an error: service update paused'],
    [
      'docker node demote node2',
      '! The swarm could not tolerate another manager failure (2 of 2 reachable).',
      'node2 would become a worker.',
    ],
    ['docker-machine kill node4', '! node4 would be marked Down.'],
    ['docker service update --image nginx:1.27 web', 'web would run nginx:1.27.'],
  ])('%s', async (command, ...verdicts) => {
    expect(words(await preview(command))).toEqual(expect.arrayContaining([expect.stringContaining(verdicts[0]!)]));
  });

  test('is refused while Raft messages are held', async () => {
    runner.driver.fault({ kind: 'raft-hold' });
    expect(words(await preview('docker service rm web'))).toEqual([expect.stringContaining('Stop holding')]);
  });

  test("a drained node's tasks move to the others", async () => {
    const found = await preview('docker node update --availability drain node5');
    const there = cluster
      .snapshot()
      .tasks.filter(({ machine }) => machine === 'node5')
      .map(({ id }) => id);
    expect(words(found)).toContain('node5 would be drained.');
    expect(found.goes.sort()).toEqual(there.sort());
    expect(found.comes).toHaveLength(there.length);
    expect(found.comes.every(({ machine }) => machine !== null && machine !== 'node5')).toBe(true);
  });

  test('two of three managers gone: quorum would be lost', async () => {
    const found = await preview('docker-machine kill node2 node3');
    expect(words(found)[0]).toMatch(/^! Quorum would be lost, with 1 of 3 managers reachable\./);
  });

  test('an update in place is never below its parallelism', async () => {
    const found = await preview('docker service update --force --update-parallelism 2 web');
    expect(words(found)).toContain('web would temporarily drop to 4/6 replicas.');
  });

  test('files and variables are those of the shell it is typed in', async () => {
    await runner.run('node1', 'echo web > name', 100, 10);
    expect(words(await preview('docker service rm $(cat name)'))).toEqual([
      '! The service web would be removed, with its 6 tasks.',
    ]);
    await preview('rm name; docker service ls');
    expect((await runner.run('node1', 'cat name', 100, 10)).screen).toEqual(['web']);
  });

  test('prompts are answered with yes', async () => {
    await runner.run('node1', 'docker volume create store', 100, 10);
    expect(words(await preview('docker volume prune -a'))).toEqual(['The volume store on node1 would be removed.']);
  });
});

describe('a preview beside other faults', () => {
  const NO_QUORUM = 'docker-machine kill node2 node3';

  test('stopped managers keep the swarm and its services', async () => {
    expect(words(await preview('docker-machine kill node1 node2 node3', 'node4'))).toEqual([
      '! No manager would be running. The swarm would accept no changes, and replace no task.',
    ]);
  });

  test('the last manager takes the swarm with it, but removes no container elsewhere', async () => {
    const found = await preview('docker swarm leave --force', 'node1', 'docker node demote node2 node3; sleep 5');
    expect(words(found)).toEqual([
      '! The swarm would no longer exist, and its services would be lost.',
      'node1 would leave its swarm.',
    ]);
    expect(found.goes).toHaveLength(1);
  });

  test('a quorum is lost only once, and tasks that stop without one are counted', async () => {
    const found = await preview('docker rm -f $(docker ps -q)', 'node4', NO_QUORUM);
    expect(words(found)).toEqual(['! web would have only 2/6 replicas after 30 s.']);
    expect(found.goes).toHaveLength(2);
  });

  test('a forced cluster brings a quorum back', async () => {
    expect(words(await preview('docker swarm init --force-new-cluster', 'node1', NO_QUORUM))).toContain(
      'The swarm would have a quorum again.',
    );
  });

  test('a command is not blamed for what happens anyway', async () => {
    const found = await preview('docker volume prune', 'node1', 'docker-machine kill node4');
    expect(words(found)).toEqual(['No node, service or volume would be lost within 30 s.']);
    expect([found.goes, found.comes]).toEqual([[], []]);
  });

  test('a dead leader’s task is missing, although the managers still count it', async () => {
    expect(words(await preview('docker-machine kill node1'))).toContain(
      '! web would have only 5/6 replicas after 30 s.',
    );
  });

  test('an update that fails is followed beyond the end of its command', async () => {
    const found = await preview('docker service update --image alpine web');
    expect(words(found)).toEqual([
      expect.stringMatching(/^! The command would end with an error: service update paused/),
      '! The update of web would fail and pause.',
      expect.stringMatching(/^! web would have only 4\/6 replicas after 30 s/),
    ]);
    expect(found.goes).toHaveLength(2);
  });

  test.each<[command: string, host: string, before: string, verdict: string]>([
    ['docker service update -d --update-order start-first --image ngnix web', 'node1', '', 'would fail and pause'],
    [
      'docker service update -d --update-failure-action rollback --image ngnix web',
      'node1',
      '',
      'fail and be rolled back',
    ],
    [
      'docker service rollback web',
      'node1',
      'docker service update -q --image nginx:1.27 --rollback-delay 60s web; docker service update -q --image nginx:1.26 web',
      'rollback of web would still be under way',
    ],
    ['docker service create -d --name z --mode replicated-job alpine sleep 5', 'node1', '', 'completed 1 of 1'],
    ['docker service update --update-delay 60s --image nginx:1.27 web', 'node1', '', 'still be under way'],
    ['docker-machine rm -y node2', 'node1', NO_QUORUM, 'node2 would be deleted'],
    ['docker swarm leave', 'node4', NO_QUORUM, 'node4 would leave'],
    ['docker-machine kill node4', 'node5', 'docker-machine kill node1 node2 node3', 'node4 would be powered off'],
    ['docker swarm init --force-new-cluster', 'node1', 'docker-machine kill node3', 'node2 and node3 would be dropped'],
    ['sleep 40; docker service rm web', 'node1', '', 'not have finished'],
    ['docker-machine kill node1 node2 node3', 'node5', 'docker swarm leave; docker swarm init', 'powered off'],
    [
      'docker node update --availability active node4',
      'node1',
      'docker-machine kill node4; sleep 30; docker node update --availability drain node4',
      'once it is Ready',
    ],
  ])('%s', async (command, host, before, verdict) => {
    const said = words(await preview(command, host, before)).join(' ');
    expect(said).toContain(verdict);
    expect(said).not.toMatch(/would run nginx|would be removed|would be lost within/);
  });

  test('tasks that are replaced without a gap are not said to stop', async () => {
    expect(words(await preview('docker service update --force --update-order start-first web')).join()).not.toContain(
      'stop',
    );
  });

  test('a pending task gives its error', async () => {
    const found = await preview('docker service update -d --constraint-add node.labels.a==b web');
    expect(words(found).join()).toContain('Error: no suitable node');
  });

  test('a paused container does not stop', async () => {
    const found = await preview('docker pause $(docker ps -q)', 'node1', 'docker run -d --name own nginx');
    expect(words(found).sort()).toEqual([
      'The container own on node1 would be paused.',
      expect.stringMatching(/^The container web\.\d\.\w+ on node1 would be paused\.$/),
    ]);
    expect(found.goes).toEqual([]);
  });
});

test.each([
  'docker service rm web',
  'docker node update --availability drain node5',
  'docker-machine kill node1',
  'docker swarm leave --force',
])('leaves the simulation untouched: %s', async (command) => {
  const twin = restoreCluster(cluster.checkpoint());
  const { eventHash, now, executed, lastEventId } = cluster;
  await preview(command);
  expect(cluster).toMatchObject({ eventHash, now, executed, lastEventId });
  cluster.advance(now + 20_000_000);
  twin.advance(now + 20_000_000);
  expect(cluster.eventHash).toBe(twin.eventHash);
});
