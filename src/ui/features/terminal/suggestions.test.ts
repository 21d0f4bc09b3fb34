import { describe, expect, it } from 'vitest';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { LAPTOP } from '../../../protocol/start.ts';
import { steadySwarm, withMachine } from '../../../testing/fixtures/ui/snapshots.ts';
import { suggestCommands } from './suggestions.ts';
import { liveHost } from './terminal-host.ts';

const steady = steadySwarm({ managers: 3, workers: 2, services: [{ name: 'web', replicas: 6 }] });
const [web] = steady.services;
const laptop = { ...steady.machines[0]!, ...LAPTOP, role: null, swarm: 'inactive' } as MachineView;
const oneDead = withMachine(steady, 'node1', { power: false });

describe('suggested commands', () => {
  it.each([
    [
      'create a swarm where there is none',
      { ...withMachine(steady, 'node1', { swarm: 'inactive' }), quorum: null },
      'node1',
      null,
      'docker swarm init --advertise-addr',
    ],
    [
      'create the first machine from the laptop',
      { ...steady, machines: [laptop], quorum: null },
      'laptop',
      null,
      'docker-machine create m1',
    ],
    [
      'connect the laptop to a manager',
      { ...steady, machines: [laptop, ...steady.machines] },
      'laptop',
      null,
      'eval $(docker-machine env node1)',
    ],
    ['create the first service', { ...steady, services: [] }, 'node1', null, 'docker service create'],
    ['scale a service', steady, 'node1', null, 'docker service scale web=10'],
    ['follow the selected node', steady, 'node1', 'machine:node4', 'docker node ps node4'],
    ['show the tasks after a failure', oneDead, 'node2', null, 'docker service ps web'],
    [
      'unlock a locked manager',
      withMachine(steady, 'node1', { swarm: 'locked' }),
      'node1',
      null,
      'docker swarm unlock',
    ],
    [
      'roll back a paused update',
      { ...steady, services: [{ ...web, updateStatus: { state: 'paused', message: '' } }] },
      'node1',
      null,
      'docker service rollback web',
    ],
  ])('%s', (_, snapshot, host, selection, command) => {
    expect(suggestCommands(snapshot, host, selection).slice(0, 3)).toContainEqual(expect.stringContaining(command));
  });

  it('neither curl nor scale a published database', () => {
    const ports = [{ published: 3307, target: 3306, protocol: 'tcp', mode: 'ingress' }];
    const db = { ...web, id: 'db', name: 'db', image: 'mysql:8', ports };
    const site = { ...web, ports: [{ ...ports[0], published: 8080, target: 80 }] };
    expect(suggestCommands({ ...steady, services: [db, site] }, 'node1', null)).toEqual([
      'docker service ls',
      'docker service scale web=10',
      'curl localhost:8080',
    ]);
    expect(suggestCommands({ ...steady, services: [db] }, 'node1', 'service:db')).toEqual(['docker service ps db']);
  });

  it("take the clients' route through a proxy", () => {
    const ports = [{ published: 80, target: 80, protocol: 'tcp', mode: 'ingress' }];
    const network = { loads: [{ web: [{ port: 80, host: 'shop.test', path: '/api', tls: false }] }] };
    expect(suggestCommands({ ...steady, services: [{ ...web, ports }], network }, 'node1', null)).toContain(
      "curl -H 'Host: shop.test' localhost/api",
    );
  });

  it('offer a worker nothing that needs a manager', () => {
    const commands = suggestCommands(steady, 'node4', null);
    expect(commands).toContain('docker ps');
    expect(commands.filter((command) => /^docker (node|service)/.test(command))).toEqual([]);
  });
});

it('the terminal moves to a connected manager, then to any manager, then to any node that is on', () => {
  const unplugged = withMachine(oneDead, 'node2', { cable: false });
  const lastManager = withMachine(unplugged, 'node3', { power: false });
  const noManager = withMachine(lastManager, 'node2', { power: false });
  const hosts = [oneDead, unplugged, lastManager, noManager].map(({ machines }) => liveHost(machines)?.name);
  expect(hosts).toEqual(['node2', 'node3', 'node2', 'node4']);
});
