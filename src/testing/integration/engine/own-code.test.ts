// @module-tag slow
/** The user's running code in a simulation that is rewound, undone, copied, shared and followed. */
import { expect, test } from 'vitest';
import { createSwarm } from '../../../node/library/index.ts';
import { example, follow } from '../../fixtures/worker/following.ts';
import { connect } from '../../saved-work/page-calls.ts';

const serve = (name, port, handler, options = '') =>
  `docker service create -q --name ${name} -p ${port}:3000 ${options} node:26-alpine node -e "let n = 0; http.createServer(async (request, response) => response.end(${handler})).listen(3000)"`;

test('variables, chance and a pending timer are the same after Undo and in a shared file', async () => {
  const call = connect();
  const run = async (command) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  await call({ call: 'load', start: '1+1', paused: true });
  const late = 'await new Promise((resolve) => setTimeout(resolve, 8000, [++n, Math.random(), Date.now()].join()))';
  await run(serve('counter', 81, late));
  expect(await run('curl -s node1:81')).toMatch(/^1,0\.\d+,\d{13}$/);
  // The client gives up, and the program's timer runs on.
  await run('curl -s -m 1 node1:81');
  const { file } = await call({ call: 'share', view: 'overview', privateValues: true });
  await run('docker service rm counter');
  await call({ call: 'undo' });
  const next = await run('curl -s node1:81');
  expect(next).toMatch(/^3,/);

  const other = connect();
  expect(await other({ call: 'open', moment: { file } })).toMatchObject({ replay: { match: 'exact' } });
  const { result } = await other({ call: 'run', host: 'node1', command: 'curl -s node1:81' });
  expect(result.screen.split(',', 2)).toEqual(next.split(',', 2));
});

test('a branch in the past and the copies of What if leave the counter alone', async () => {
  const swarm = await createSwarm({ start: '1+2' });
  const visit = async () => (await swarm.run('node1', 'curl -s node1:81')).stdout;
  await swarm.run('node1', serve('counter', 81, 'String(++n)', '--constraint node.role==manager'));
  expect(await visit()).toBe('1');
  await swarm.time.advance(20);
  const past = (await swarm.snapshot()).now / 1e6;
  await swarm.time.advance(20);
  expect([await visit(), await visit()]).toEqual(['2', '3']);
  await swarm.time.look(past);
  expect(await visit()).toBe('2');
  await swarm.fault('power-off', 'node3');
  const answer = await swarm.whatIf({ runs: 5 });
  expect(await swarm.whatIf({ runs: 5 })).toEqual(answer);
  expect(await visit()).toBe('3');
});

test('a request is followed through its calls, which hang in a partition', async () => {
  const viewer = await example('3+2');
  const place = (host) => `--network back --constraint node.hostname==${host}`;
  await viewer.run('docker network create -d overlay back');
  await viewer.run(serve('api', 82, "'books'", place('node5')));
  await viewer.run(serve('front', 81, "await (await fetch('http://api:3000' + request.url)).text()", place('node1')));
  for (const path of ['/first', '/second']) {
    const { exchanges } = await follow(viewer, `curl node1:81${path}`);
    expect(exchanges.map(({ request }) => request)).toEqual([`GET ${path}`, `GET ${path}`]);
  }
  await viewer.call({ call: 'fault', fault: { kind: 'cable-cut', machine: 'node5' } });
  expect((await viewer.call({ call: 'run', host: 'node1', command: 'curl -s -m 2 node1:81' })).result.exit).toBe(28);
});

test('each request is followed to its own query on a connection that stays open', async () => {
  const viewer = await example('3+2');
  await viewer.run('docker network create -d overlay back');
  await viewer.run('docker service create -q --name cache --network back redis:7');
  const source = `const cache = new (require('ioredis'))('redis://cache');
    http.createServer(async (request, response) => response.end(String(await cache.incr(request.url.slice(1))))).listen(3000)`;
  const command = `sh -c 'npm install ioredis && node -e "$0"' "${source}"`;
  await viewer.run(`docker service create -q --name front -p 81:3000 --network back -w /tmp node:26-alpine ${command}`);
  for (const key of ['first', 'second']) {
    const { exchanges } = await follow(viewer, `curl node1:81/${key}`);
    expect(exchanges.map(({ request }) => request)).toEqual([
      `GET /${key}`,
      expect.stringMatching(`(INCR|incr).*${key}`),
    ]);
  }
});
