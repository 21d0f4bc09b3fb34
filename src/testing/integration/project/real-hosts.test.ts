// @module-tag slow
/** Follows the downloaded DEPLOY.md on blank simulated hosts, as a reader would on real ones. */
import { expect, test } from 'vitest';
import { notesFiles } from '../../../content/examples/notes.ts';
import { connect } from '../../saved-work/page-calls.ts';
import { projectUser } from './project-user.ts';

const HOSTS = ['node1', 'node2', 'node3', 'node4'];
const [FIRST_ADDRESS, SUBNET] = ['192.168.99.101', '192.168.99.0/24'];
/** It stays outside the swarm. */
const [SERVER, SERVER_ADDRESS] = ['node5', '192.168.99.105'];

async function follow({ files }) {
  const call = connect();
  await call({ call: 'load', start: 'blank', paused: true });
  const attempt = async (host, command) => (await call({ call: 'run', host, command, columns: 1000 })).result;
  const run = async (host, command) => {
    const { exit, screen } = await attempt(host, command);
    expect(exit, `${host}: ${command}\n${screen}`).toBe(0);
    return screen;
  };
  for (const [name, text] of Object.entries(files))
    await call({ call: 'write-file', host: 'node1', path: `/home/docker/app/${name}`, text });
  for (const [, text, block] of files['DEPLOY.md'].matchAll(/^(.+)\n\n```sh\n([^`]+)```/gm)) {
    const script = block
      .replaceAll('ADDRESS', text.includes('NFS server') ? SERVER_ADDRESS : FIRST_ADDRESS)
      .replaceAll('SUBNET', SUBNET)
      .replace(/NODE$/gm, 'node4');
    const hosts = text.startsWith('On every host') ? HOSTS : text.includes('outside the swarm') ? [SERVER] : ['node1'];
    for (const host of hosts) {
      await call({ call: 'write-file', host, path: '/tmp/step.sh', text: `set -e\n${script}` });
      const screen = await run(host, `${text.includes('downloaded folder') ? 'cd ~/app && ' : ''}bash /tmp/step.sh`);
      const joining = text.includes('two other hosts')
        ? ['node2', 'node3']
        : text.includes('remaining hosts')
          ? ['node4']
          : [];
      for (const other of joining)
        await run(other, /docker swarm join --token \S+\s+\S+/.exec(screen.replaceAll('\n', ''))[0]);
    }
  }
  await run('node1', 'sleep 40');
  const reach = async (port, path = '') =>
    (
      await attempt(
        SERVER,
        `for h in ${HOSTS.join(' ')}; do curl -s -m 2 -o /dev/null -w '%{http_code} ' $h:${port}${path}; done`,
      )
    ).screen.trim();
  return { run, reach };
}

test('the starter runs on three managers, and its registry is closed and survives its node', async () => {
  const { run, reach } = await follow((await (await projectUser('my-app', '/notes')).exported()).project);
  expect(await run('node1', "docker node ls --format '{{.ManagerStatus}}' | xargs")).toBe('Leader Reachable Reachable');
  expect([await reach(8080), await reach(5000, '/v2/')]).toEqual(['200 200 200 200', '000 000 000 000']);

  // A real reboot empties the chain, and systemd then runs these lines.
  await run('node2', 'sudo iptables -F DOCKER-USER');
  expect(await reach(5000, '/v2/')).toBe('000 200 000 000');
  const restore = "sed -n 's/^ExecStartPre=-*//p' /etc/systemd/system/docker.service.d/*.conf | sudo sh";
  await run('node2', `${restore}; ${restore}`);
  expect(await run('node2', 'sudo iptables -S DOCKER-USER | grep -c DROP')).toBe('1');
  expect(await reach(5000, '/v2/')).toBe('000 000 000 000');

  await run(
    'node1',
    "docker node update --availability drain $(docker service ps --format '{{.Node}}' registry) && sleep 30",
  );
  for (const host of HOSTS) await run(host, 'docker pull -q 127.0.0.1:5000/notes:v1');
});

test('a pinned registry keeps its pin, and one that is part of the stack is closed too', async () => {
  const user = await projectUser('my-app', '/notes');
  await user.run(
    'docker service update -q --constraint-add node.hostname==node2 --mount-add src=own,dst=/var/lib/registry registry',
  );
  const pinned = (await user.exported()).project;
  expect(pinned.files['DEPLOY.md']).not.toContain('NFS');
  const first = await follow(pinned);
  expect(await first.run('node1', "docker service ps --format '{{.Node}}' registry")).toBe('node4');

  const registry = 'services:\n  registry:\n    image: registry:3\n    ports: ["5000:5000"]\n';
  await user.write({ 'stack.yml': notesFiles['notes/stack.yml'].replace('services:\n', registry) });
  const { reach } = await follow((await user.exported()).project);
  expect([await reach(8080), await reach(5000, '/v2/')]).toEqual(['200 200 200 200', '000 000 000 000']);
});
