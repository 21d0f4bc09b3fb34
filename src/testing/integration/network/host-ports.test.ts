/** Probing a host's swarm ports from outside shows which of them its processes have open. */
import { expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

test("the swarm's ports can be probed from another host", async () => {
  const world = new ShellWorld({ machines: 2, managers: 1 });
  const tried = (host: string, port: number): Promise<string> => world.run('node2', `nc -zv -w 1 ${host} ${port} 2>&1`);
  expect(await tried('node1', 2377)).toContain('succeeded');
  expect(await tried('node1', 7946)).toContain('succeeded');
  expect(await tried('node1', 22)).toContain('succeeded');
  expect(await tried('node2', 2377), 'a worker has no manager that listens').toContain('refused');
  expect(await tried('node1', 81)).toContain('refused');
  expect(await world.run('node2', 'curl -sS http://node1:2377')).toBe('curl: (52) Empty reply from server\nexit 52');
  world.fault({ kind: 'port-close', machine: 'node1', port: 2377, protocol: 'tcp' });
  expect(await tried('node1', 2377)).toContain('timed out');
  await world.run('node1', 'docker swarm leave --force');
  expect(await tried('node1', 7946)).toContain('refused');
});
