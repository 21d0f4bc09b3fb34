// @module-tag slow
import { describe, expect, it } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { hostFiles } from '../../../node/library/host-files.ts';
import { openLocalSession } from '../../../node/library/local-session.ts';
import type { RequestLines } from '../../../protocol/code-lines.ts';

/** Runs the files as the service `app` at port 8080. */
async function deployed(sources: Record<string, string>, { start = 'node app.js', build = 'true', replicas = 1 } = {}) {
  const Dockerfile = `FROM node:26-alpine\nWORKDIR /app\nRUN npm install express pg typescript\nCOPY . .\nRUN ${build}\nCMD ${start}\n`;
  const files = Object.entries({ ...sources, Dockerfile }).map(([name, text]) => [`app/${name}`, text]);
  const { call } = await openLocalSession({ ...scenarioNamed('1+0')!, files: hostFiles(Object.fromEntries(files)) });
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  await run('docker build -q -t app app && docker network create -d overlay back');
  await run(`docker service create --name app --network back --replicas ${replicas} -p 8080:3000 app`);
  const inside = async (name: string, text = sources[name]!, withVariables = true) =>
    (await call({ call: 'file-inside', name, text, withVariables })).tasks;
  const values = async (name: string) =>
    (await inside(name)).map(({ variables }) => Object.fromEntries(variables.map((one) => [one.name, one.value])));
  return { call, run, inside, values };
}

const numbers = ({ waits, threw, answered, last }: RequestLines = {}): string =>
  Object.entries({ waits, threw, answered, last: (waits ?? threw ?? answered) ? undefined : last })
    .flatMap(([what, place]) => (place ? `${what} ${place.line}` : []))
    .join(', ');

describe('the lines of a request', () => {
  const app = `const app = require('express')();
const pool = new (require('pg').Pool)({ host: 'db', user: 'postgres', password: 'pw', max: 1 });
const never = new Promise(() => {});
async function find() {
  await pool.query('SELECT 1');
  await never;
}
app.get('/inner', async (req, res) => res.json(await find()));
app.get('/callback', (req, res) => {
  req.on('close', () => {});
  pool.query('SELECT 1', () => {
    setTimeout(() => res.end(), 1e6);
  });
});
app.get('/then', (req, res) => pool.query('SELECT 1')
  .then(() => never)
  .then(() => res.end())
  .catch(() => res.end()));
function forgetful(req, res, next) {}
app.get('/forgotten', forgetful);
app.get('/bug', (req, res) => {
  res.json(req.user.name);
});
app.get('/caught', async (req, res) => {
  try {
    await pool.query('SELECT nothing');
  } catch {
    await pool.query('SELECT 2');
    res.status(req.query.status ? 200 : 500).end();
  }
});
app.get('/passed', (req, res, next) => {
  pool.query('SELECT nothing', (error) => next(error));
});
app.get('/thrown', async () => {
  await null;
  throw 'text';
});
app.get('/late', (req, res, next) => require('timers').setTimeout(next, 5), async (req, res) => {
  await never;
});
app.get('/leak', async (req, res) => {
  const db = await pool.connect();
  res.json((await db.query('SELECT 3')).rows);
});
app.get('/long', (req, res) => res.json({
  url: String(req.url),
}));
app.listen(3000);`;

  it('are where it waits, threw or was answered, and where it made each call', async () => {
    const { call, run, inside } = await deployed({ 'app.js': app });
    await run('docker service create --name db --network back -e POSTGRES_PASSWORD=pw postgres:17; sleep 20');
    const follow = async (path: string): Promise<string> => {
      await run(`curl -m 1 node1:8080${path}`);
      const { typed } = await call({ call: 'typed-request' });
      await call({ call: 'follow', request: typed!.ref, ms: 0 });
      const [first, ...calls] = (await call({ call: 'snapshot' })).snapshot.followed!.exchanges;
      await call({ call: 'seek-story', ms: null });
      expect(first!.flow.lines).toEqual(typed!.flow.lines);
      return [...new Set(calls.map(({ calledFrom }) => `calls ${calledFrom?.line}`)), numbers(first!.flow.lines)].join(
        ', ',
      );
    };
    const expected = {
      '/inner': 'calls 5, waits 6',
      '/callback': 'calls 11, waits 12',
      '/then': 'calls 15, waits 16',
      '/forgotten': 'last 19',
      '/bug': 'threw 22',
      '/caught': 'calls 26, calls 28, threw 26, answered 29',
      '/caught?status=1': 'calls 26, calls 28, answered 29',
      '/passed': 'calls 33, threw 33',
      '/thrown': 'threw 37',
      '/late': 'waits 40',
      '/long': 'answered 46',
      '/leak': 'calls 43, calls 44, answered 44',
      '/leak?again': 'waits 43',
    };
    const seen: Record<string, string> = {};
    for (const path of Object.keys(expected)) seen[path] = await follow(path);
    expect(seen).toEqual(expected);
    const { failedRequest } = (await call({ call: 'snapshot' })).snapshot.network;
    expect(failedRequest?.server?.lines?.waits).toMatchObject({ file: '/app/app.js', line: 43 });

    await run('for path in leak leak late; do curl -m 9 node1:8080/$path & done; sleep 1');
    expect((await inside('app.js'))[0]!.listens).toMatchObject([{ line: 49 }]);
    expect((await inside('app.js'))[0]!.requests.map(numbers).sort()).toEqual(['waits 40', 'waits 43', 'waits 43']);
  });
});

describe('the top-level variables', () => {
  const server =
    'createServer((request, response) => { visits++; seen.set(request.url, { visits }); response.end(); }).listen(3000);';

  it('differ between replicas, follow the time, and are read without a trace', async () => {
    const app = `const { createServer } = require('http');
      let visits = 0; const seen = new Map(), PORT = 1;
      const fail = () => { console.log('touched'); process.exit(1); };
      const trap = new Proxy({}, new Proxy({}, { get: fail })), heir = Object.create(trap);
      class Store { items = [1, 2, 3, 4, 5, 6, 7]; get size() { fail(); } }
      const odd = { get a() { fail(); }, toString: fail, trap, store: new Store(), set: new Set([new Date(0)]) };
      odd.odd = [[odd]];
      const listening = ${server}
      return; let unreached = 1;`;
    const [looked, unseen] = [
      await deployed({ 'app.js': app }, { replicas: 2 }),
      await deployed({ 'app.js': app }, { replicas: 2 }),
    ];
    const before = await looked.values('app.js');
    const odd =
      '{a: …, toString: …, trap: …, store: Store {items: (7) [1, 2, 3, 4, 5, 6, …]}, set: Set(1) {1970-01-01T00:00:00.000Z}, odd: [[(6) {…}]]}';
    expect(before).toEqual(Array(2).fill({ visits: '0', seen: 'Map(0)', odd }));
    const { now } = await looked.call({ call: 'moment' });
    for (const { run } of [looked, unseen]) await run('curl node1:8080/a');
    expect((await looked.values('app.js')).map(({ seen }) => seen).sort()).toEqual([
      'Map(0)',
      'Map(1) {"/a" => {visits: 1}}',
    ]);
    const ends = [];
    for (const { run, call } of [looked, unseen]) {
      const screen = await run('curl node1:8080/b; docker service logs app; docker stats --no-stream');
      ends.push({ screen, ...(await call({ call: 'events' })) });
    }
    expect(ends[0]).toEqual(ends[1]);
    expect(await looked.inside('app.js', app.replaceAll('\n', '\r\n'))).toMatchObject([
      { name: 'app.1' },
      { name: 'app.2' },
    ]);
    expect(await looked.inside('app.js', `${app} `)).toEqual([]);
    expect((await looked.inside('app.js', app, false))[0]!.variables).toEqual([]);
    await looked.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
    expect(await looked.values('app.js')).toEqual([]);
    await looked.call({ call: 'look', target: { at: now } });
    expect(await looked.values('app.js')).toEqual(before);
  });

  const typed = `\ufeffimport { createServer } from 'node:http';\r\nexport let visits: number = 0;\r\nconst seen = new Map<unknown, object>();\r\n${server}`;
  it.each([
    ['stripped', { start: 'node app.ts' }],
    ['compiled', { build: 'npx tsc app.ts --module commonjs --outDir dist', start: 'node dist/app.js' }],
  ])('are found in TypeScript that is %s', async (_how, options) => {
    const { run, inside } = await deployed({ 'app.ts': typed }, options);
    await run('curl node1:8080');
    expect((await inside('app.ts'))[0]!.variables).toMatchObject([
      { name: 'visits', line: 2, value: '1' },
      { line: 3 },
    ]);
    expect(await inside('app.ts', `\n${typed}`)).toEqual([]);
  });
});
