// @module-tag slow
/** Reservations and host ports, as the page shows them for a simulated swarm and for the same swarm read through its API. */
import { describe, expect, test } from 'vitest';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import { readNode, readService, readTask } from '../../../node/watch/swarm-rows.ts';
import { SwarmState } from '../../../node/watch/swarm-state.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { detailRowsOf } from '../../../ui/features/inspector/detail-rows.ts';
import { publishedUrls } from '../../../ui/features/terminal/browser/published.ts';
import { percentText, reservedByNode } from '../../../ui/state/reservations.ts';
import { swarmOf, type User } from '../../fixtures/cli-user.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

async function swarmWith(...services: string[]): Promise<User> {
  const swarm = swarmOf(1, 1);
  for (const service of services) {
    await swarm.run('node1', `docker service create -d --name ${service}`);
    await swarm.wait(15);
  }
  return swarm;
}

async function simulatedAndWatched(swarm: User): Promise<[Snapshot, Snapshot]> {
  const inspect = async (command: string): Promise<unknown[]> => JSON.parse((await swarm.run('node1', command)).screen);
  const state = new SwarmState(0);
  state.setNodes((await inspect('docker node inspect $(docker node ls -q)')).map((node) => readNode(node)!));
  state.setServices((await inspect('docker service inspect $(docker service ls -q)')).map((one) => readService(one)!));
  for (const id of state.serviceIds())
    state.setTasks(
      id,
      (await inspect(`docker inspect $(docker service ps -q ${id})`)).map((task) => readTask(task, 0)!),
    );
  return [swarm.world.snapshot(), state.snapshot()];
}

const rowsOf = (snapshot: Snapshot, inspected: Inspected): Record<string, string[]> =>
  Object.fromEntries(
    detailRowsOf(snapshot, inspected).main.map(({ name, values }) => [name, values.map(({ text }) => text)]),
  );

const nodeRows = (snapshot: Snapshot, at: number): Record<string, string[]> =>
  rowsOf(snapshot, { kind: 'machine', machine: snapshot.machines[at]!, node: snapshot.nodes[at] });

describe('reservations', () => {
  test('leave exactly the room that the scheduler finds, without the Pending tasks of a global service', async () => {
    const swarm = await swarmWith(
      'web --replicas 3 --constraint node.hostname==node2 --reserve-cpu 0.6 --reserve-memory 1G nginx',
      'agent --mode global --reserve-cpu 0.21 nginx',
    );
    for (const snapshot of await simulatedAndWatched(swarm)) {
      expect(snapshot.tasks.filter(({ state }) => state === 'pending')).toMatchObject([
        { serviceName: 'agent', machine: 'node2' },
      ]);
      expect(modelOf(snapshot).nodes.map(({ meters }) => meters)).toMatchObject([
        [{ label: 'CPU 10%', isNearlyFull: false }],
        [{ label: 'CPU 90%', isNearlyFull: true }, { label: 'RAM 12%' }],
      ]);
      expect(nodeRows(snapshot, 1)).toMatchObject({
        'Reserved CPUs': ['1.8 of 2 (90%)'],
        'Reserved memory': ['3 GiB of 23.54 GiB (12%)'],
      });
    }
    await swarm.run('node1', 'docker service update -d --reserve-cpu 0.2 agent');
    await swarm.wait(30);
    expect(nodeRows(swarm.world.snapshot(), 1)['Reserved CPUs']).toEqual(['2 of 2 (100%)']);
  });

  test('count a task until it has stopped', async () => {
    const swarm = await swarmWith('slow --reserve-cpu 1 --stop-grace-period 20s alpine sleep 1000');
    await swarm.run('node1', 'docker service scale -d slow=0');
    await swarm.wait(5);
    expect([...reservedByNode(swarm.world.snapshot().tasks).values()]).toEqual([{ nanoCpus: 1e9, memoryBytes: 0 }]);
    await swarm.wait(30);
    expect(reservedByNode(swarm.world.snapshot().tasks).size).toBe(0);
  });

  test.each([
    [0, '0%'],
    [1, '<1%'],
    [999, '99%'],
    [1500, '150%'],
  ])('%d of 1000 is %s', (reserved, text) =>
    expect(percentText({ resource: 'cpu', reserved, capacity: 1000 })).toBe(text),
  );
});

test('a host port that Docker chose is shown on its node, its task and its service', async () => {
  const swarm = await swarmWith('edge --constraint node.hostname==node2 -p target=80,mode=host nginx');
  const [, port] = /:(\d+)->80/.exec((await swarm.run('node1', 'docker service ps edge')).screen)!;
  for (const snapshot of await simulatedAndWatched(swarm)) {
    expect(modelOf(snapshot).nodes).toMatchObject([
      { hostPorts: [], meters: [] },
      { hostPorts: [Number(port)], meters: [] },
    ]);
    const open = [`node2:${port}→80/tcp`];
    expect(rowsOf(snapshot, { kind: 'task', task: snapshot.tasks[0]! })['Host ports']).toEqual(open);
    expect(rowsOf(snapshot, { kind: 'service', service: snapshot.services[0]! })).toMatchObject({
      Ports: ['*→80/tcp (host)'],
      'Host ports': open,
    });
    expect(nodeRows(snapshot, 1)['Host ports']).toEqual([`${port}→80/tcp (edge)`]);
    expect(nodeRows(snapshot, 1)).not.toHaveProperty('Reserved CPUs');
  }
  expect(publishedUrls(swarm.world.snapshot())).toMatchObject([{ address: `http://node2:${port}/` }]);
  swarm.powerOff('node2');
  await swarm.wait(1);
  expect(nodeRows(swarm.world.snapshot(), 1)).not.toHaveProperty('Host ports');
});
