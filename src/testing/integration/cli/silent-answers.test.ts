// These commands must not succeed in silence where Docker answers otherwise.
import { expect, it } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

it.each(['node:22 node -v', 'node:22 --version', 'python:3 python -V', 'php php -m'])('%s gets a note', async (run) => {
  expect(await swarmOf(1, 0).ok('node1', `docker run --rm ${run}`)).toMatch(/swarmscope: \w+ -\S+ is not simulated/);
});

it.each([
  ['1000', 'echo x > /etc/x; echo y > /etc/y', 1],
  ['nobody', 'mkdir /data', 1],
  ['1000', 'touch /usr/local/bin/x', 1],
  ['1000', 'echo x > /tmp/x; cat /etc/hostname', 0],
  ['0', 'echo x > /etc/x', 0],
])('the user %s, who runs %s, gets %i notes on permissions', async (name, script, count) => {
  const screen = await swarmOf(1, 0).ok('node1', `docker run --rm -u ${name} alpine sh -c '${script}'`);
  expect(screen.match(/swarmscope: file permissions/g) ?? []).toHaveLength(count);
});

it('a promoted node reports that the leader cannot call it back, until it can', async () => {
  const user = swarmOf(1, 1);
  const info = "docker info -f '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}} {{.Swarm.Error}}'";
  await user.ok('node2', 'sudo iptables -A INPUT -p tcp --dport 2377 -j DROP');
  await user.ok('node1', 'docker node promote node2');
  for (let round = 0; round < 4; round++) {
    await user.wait(20);
    expect(await user.ok('node2', info)).toMatch(/^error false manager stopped: .*prospective/s);
  }
  await user.ok('node2', 'sudo iptables -F INPUT');
  await user.until('node2', info, /^active true$/);
});

it('a node forgets its failed promotion when it leaves', async () => {
  const user = swarmOf(1, 1);
  await user.ok('node2', 'sudo iptables -A INPUT -p tcp --dport 2377 -j DROP');
  await user.ok('node1', 'docker node promote node2');
  await user.until('node2', 'docker info', /Swarm: error/);
  await user.ok('node2', 'docker swarm leave --force');
  expect(await user.ok('node2', 'docker info')).toContain('Swarm: inactive');
});
