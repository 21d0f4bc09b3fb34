/** The outcomes are those of Docker 28.5.2, for a program that exits with code 0 on SIGTERM. */
import { expect, it } from 'vitest';
import { NetworkWorld } from '../testing/fixtures/network-world.ts';

const REMOVED = expect.stringMatching(/^failed No such container: web\.1\./);
const KILLED = 'failed task: non-zero exit (255)';

const cutPower = (world, machine) => world.cluster.fault({ kind: 'power-off', machine });

function shutDown(world, machine) {
  world.cluster.fault({ kind: 'daemon-stop', machine });
  cutPower(world, machine);
}

function stopContainerFirst(world, machine) {
  world.api('POST', `/containers/${world.containers('web')[0].container.id}/stop`, undefined, machine);
  world.run(1);
  shutDown(world, machine);
}

it.each([
  ['returns after a short reboot of its worker', 2, shutDown, 3, [REMOVED, 'running']],
  ['returns after a long reboot of its worker', 2, shutDown, 30, ['running', 'shutdown']],
  ['returns after a power cut of its worker', 2, cutPower, 3, [KILLED, 'running']],
  ['returns after a reboot of the only node', 1, shutDown, 60, [REMOVED, 'running']],
  ['returns after a power cut of the only node', 1, cutPower, 60, [KILLED, 'running']],
  ['stays down if its container stops before the daemon', 2, stopContainerFirst, 3, ['complete']],
])('a service that restarts only on failure %s', (_name, nodes, turnOff, offSeconds, states) => {
  const world = new NetworkWorld(nodes);
  const machine = `node${nodes}`;
  world.service('web', { replicas: 0, publish: ['80:80'], constraints: [`node.hostname==${machine}`] });
  world.update('web', (spec) => Object.assign(spec.TaskTemplate, { RestartPolicy: { Condition: 'on-failure' } }));
  world.scale('web', 1);
  world.run(10);
  turnOff(world, machine);
  world.run(offSeconds);
  world.cluster.fault({ kind: 'power-on', machine });
  world.run(25);
  const tasks = world.api('GET', '/tasks').map(({ Status }) => `${Status.State} ${Status.Err ?? ''}`.trim());
  expect(tasks.sort()).toEqual(states);
});
