// @module-tag slow
/** The commands of a task's Call form, run in a paused session. */
import { beforeAll, expect, test } from 'vitest';
import { callCommand } from '../../../ui/features/forms/call-command.ts';
import { cluster, Viewer } from '../../fixtures/worker/viewer.ts';

let viewer: Viewer;

beforeAll(async () => {
  viewer = await Viewer.of(cluster(1, 1), { paused: true, clients: false });
  await viewer.run('docker network create -d overlay backend');
  for (const [node, service] of [
    ['node1', 'front nginx:1.26'],
    ['node1', 'agent alpine sleep infinity'],
    ['node1', 'bare traefik/whoami'],
    ['node2', 'api -e REDIS_HOST=cache embair/swarm-demo:products'],
    ['node2', 'cache redis:7'],
    ['node2', 'db -e POSTGRES_PASSWORD=example postgres'],
    ['node2', 'idle alpine sleep infinity'],
  ])
    await viewer.run(
      `docker service create -d --network backend --constraint node.hostname==${node} --name ${service}`,
    );
  await viewer.call({ call: 'advance', seconds: 30 });
});

async function call(from: string, to: string) {
  const { machines, services, now } = viewer.snapshot;
  const host = 'node1';
  const container = machines[0]!.containers.find(({ name }) => name.startsWith(`${from}.`))!.id;
  const info = await viewer.call({ call: 'debug-info', host, container });
  const { command } = callCommand(
    container,
    info,
    to,
    info.ports[services.find(({ name }) => name === to)!.id] ?? null,
  );
  const request = { kind: 'command', terminal: host, host, command, queue: command, skipsSeconds: 15 } as const;
  const { result } = await viewer.call({ call: 'button', request });
  const seconds = (viewer.snapshot.now - now) / 1e6;
  await viewer.call({ call: 'follow', request: viewer.snapshot.typedRequest!.ref, ms: 0 });
  const { exchanges, steps } = viewer.snapshot.followed!;
  await viewer.call({ call: 'seek-story', ms: null });
  expect(exchanges[0]!.began.at).toBeGreaterThanOrEqual(now);
  expect(exchanges[0]!.caller).toMatchObject({ name: `${from}.1` });
  return { ...result, command, seconds, kinds: steps.map(({ kind }) => kind) };
}

const CALLS = [
  ['front', 'api', /exec \w+ curl .*api:8080/, 'Abacus'],
  ['agent', 'api', /exec \w+ wget/, 'Abacus'],
  ['bare', 'api', /netshoot curl/, 'Abacus'],
  ['agent', 'cache', /exec -i \w+ nc/, '+PONG'],
  ['front', 'cache', /netshoot nc/, '+PONG'],
  ['bare', 'db', /nc -zv .* db 5432/, 'open'],
  ['agent', 'idle', /exec \w+ ping/, ' 0% packet loss'],
  ['bare', 'idle', /netshoot ping/, ' 0% packet loss'],
] as const;

test.each(CALLS)('%s calls %s with %s', async (from, to, command, output) => {
  expect(await call(from, to)).toMatchObject({
    exit: 0,
    command: expect.stringMatching(command),
    output: expect.stringContaining(output),
  });
});

test('a name on another network is not found', async () => {
  const { output, kinds } = await call('front', 'web');
  expect(output).toContain('Could not resolve host');
  expect(kinds).toContain('drop');
});

test.each(CALLS)('the call of %s to %s ends within seconds if its packets are dropped', async (from, to) => {
  await viewer.fault({ kind: 'port-close', machine: 'node2', port: 4789, protocol: 'udp' });
  const { exit, seconds, kinds } = await call(from, to);
  expect(exit).not.toBe(0);
  expect(seconds).toBeLessThan(9);
  expect(kinds).toContain('drop');
});
