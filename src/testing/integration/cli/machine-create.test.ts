/**
 * Tests machines that are created during a simulation: they start blank, join like any worker, and work with clones and
 * replays.
 */

import { describe, expect, test } from 'vitest';
import { restoreCluster } from '../../../images/clusters.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

describe('docker-machine create', () => {
  test('creates a machine that responds, joins the swarm and runs tasks', async () => {
    const world = new ShellWorld({ machines: 2, managers: 1 });
    const screen = await world.run('node1', 'docker-machine create --driver virtualbox --virtualbox-memory 2048 w9');
    expect(screen.split('\n').slice(0, 2)).toEqual(['Running pre-create checks...', 'Creating machine...']);
    expect(screen.split('\n').slice(-2)).toEqual([
      'Docker is up and running!',
      'To see how to connect your Docker Client to the Docker Engine running on this virtual machine, run: docker-machine env w9',
    ]);
    expect(await world.run('node1', 'docker-machine ip w9')).toBe('192.168.99.103');
    expect(await world.run('node2', "docker-machine ls --format '{{.Name}} {{.State}}'")).toBe(
      'node1 Running\nnode2 Running\nw9 Running',
    );
    expect(await world.run('node1', 'docker-machine create w9')).toBe('Docker machine "w9" already exists\nexit 1');
    const info =
      "eval $(docker-machine env w9); docker info --format '{{.Name}} {{.Swarm.LocalNodeState}} {{.NCPU}} {{.MemTotal}}'";
    expect(await world.run('node1', info)).toBe(`w9 inactive 1 ${2 ** 31}`);
    await world.run('node1', 'eval $(docker-machine env -u)');
    const join = '$(docker swarm join-token -q worker)';
    expect(
      await world.run('node1', `docker-machine ssh w9 docker swarm join --token ${join} 192.168.99.101:2377`),
    ).toBe('This node joined a swarm as a worker.');
    await world.all('node1', 'docker service create -d --name web --replicas 6 nginx');
    await world.until('node1', "docker node ps w9 --format '{{.CurrentState}}'", /Running/);
    expect(await world.run('w9', "docker ps --format '{{.Image}}' | sort -u")).toBe('nginx:latest');
    expect(
      await world.run(
        'w9',
        'curl -s -o /dev/null -w "%{http_code}" 192.168.99.101:2376 || true; ping -c 1 node1 | head -1',
      ),
    ).toContain('PING node1');
  });

  test('makes a machine that can be reached, even if packets were sent before it existed', async () => {
    const world = new ShellWorld({ machines: 2, managers: 1 });
    await world.all('node1', 'ping -c 1 node2', 'docker-machine create w9');
    expect(await world.run('node1', 'ping -c 1 w9')).toContain('1 packets transmitted, 1 ');
  });

  test('reuses the name and address of a removed machine for a blank one', async () => {
    const world = new ShellWorld({ machines: 3, managers: 1 });
    await world.all('node1', 'docker service create -d --name web --replicas 3 nginx');
    await world.run('node3', 'mkdir notes; cd notes; WHERE=here; echo mine > a.txt; echo "{}" > /tmp/b');
    expect(await world.run('node1', 'docker-machine rm -y node3')).toBe(
      'About to remove node3\nWARNING: This action will delete both local reference and remote instance.\nSuccessfully removed node3',
    );
    expect(world.cluster.snapshot().machines.map(({ name }) => name)).toEqual(['node1', 'node2']);
    expect(await world.run('node1', 'docker-machine ls -q')).toBe('node1\nnode2');
    expect(await world.run('node1', 'docker-machine rm -f node3')).toContain('Docker machine "node3" does not exist');
    // Its node stays in the swarm, and its tasks are rescheduled.
    await world.until('node1', "docker node ls --format '{{.Hostname}} {{.Status}}'", /node3 Down/);
    await world.until('node1', 'docker service ls --format "{{.Replicas}}"', /^3\/3/);
    await world.run('node1', 'docker-machine create node3');
    expect(await world.run('node1', 'docker-machine ip node3')).toBe('192.168.99.103');
    expect(await world.run('node3', "docker info --format '{{.Swarm.LocalNodeState}}'")).toBe('inactive');
    expect(await world.run('node3', 'pwd; ls ~ /tmp; cat /etc/hostname; echo "$WHERE"')).toBe(
      '/home/docker\n/home/docker:\nexamples\n\n/tmp:\nnode3',
    );
  });

  test('is deterministic, and a clone continues like the original', async () => {
    const make = () => {
      const { cluster } = new ShellWorld({ machines: 2, managers: 1 });
      expect(cluster.fault({ kind: 'machine-create', machine: 'm9', address: '192.168.99.150' })).toEqual({ ok: true });
      cluster.advance(cluster.now + 30_000_000);
      return cluster;
    };
    const [one, two] = [make(), make()];
    expect(one.eventHash).toBe(two.eventHash);
    const copy = restoreCluster(one.checkpoint());
    for (const cluster of [one, copy]) {
      cluster.fault({ kind: 'power-off', machine: 'm9' });
      cluster.advance(cluster.now + 30_000_000);
    }
    expect(copy.eventHash).toBe(one.eventHash);
    expect(copy.snapshot().machines.map(({ name }) => name)).toEqual(['node1', 'node2', 'm9']);
  });

  test.each<[fault: { machine: string; address: string; cpus?: number }, why: string]>([
    [{ machine: 'node1', address: '192.168.99.150' }, 'a host named node1 already exists'],
    [{ machine: 'm1', address: '192.168.99.101' }, 'the address 192.168.99.101 is already in use'],
    [{ machine: '../x', address: '192.168.99.150' }, '../x is not a valid host name'],
    [{ machine: 'm1', address: 'there' }, 'there is not a valid IPv4 address'],
    [{ machine: 'm1', address: '192.168.99.256' }, '192.168.99.256 is not a valid IPv4 address'],
    [{ machine: 'm1', address: '192.168.99.150', cpus: 0 }, 'the CPU count must be a number from 1 to 256'],
  ])('%o is refused', (fault, message) => {
    const { cluster } = new ShellWorld({ machines: 1, managers: 1 });
    const { eventHash } = cluster;
    expect(cluster.fault({ kind: 'machine-create', ...fault })).toEqual({
      ok: false,
      error: { kind: 'invalid', message },
    });
    expect(cluster.eventHash).toBe(eventHash);
  });
});
