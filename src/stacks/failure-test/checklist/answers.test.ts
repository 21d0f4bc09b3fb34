// @module-tag slow
import { expect, test } from 'vitest';
import { BUILD_NOTES, CheckedStack, DEPLOY_NOTES } from '../../../testing/fixtures/checked-stack.ts';
import { registryCommand } from '../../import/deploy/builds.ts';

const DOCKERFILE = 'FROM node:26-alpine\nWORKDIR /app\nCOPY . .\nCMD ["node", "app.js"]\n';
const STACK = 'services:\n  web:\n    image: 127.0.0.1:5000/notes:v1\n    ports: ["8080:3000"]\n';

/** Each line of `routes` is a handler, from the file's second line on. */
const program = (routes: string): string => `const app = require('./server.js');\n${routes}\n`;
const SERVER = `const routes = {};
const add = (method) => (path, handler) => (routes[method + path] = handler);
module.exports = { get: add('GET'), post: add('POST') };
require('http').createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const [status, text] = await (routes[request.method + request.url] ?? (() => [404, '']))(body, request.headers);
  response.writeHead(status).end(text);
}).listen(3000);
`;
const page = (html: string): string => `app.get('/', () => [200, ${JSON.stringify(html)}]);`;

function deployed(routes: string, services = '', build = ''): Promise<CheckedStack> {
  const files = {
    'notes/Dockerfile': DOCKERFILE + build,
    'notes/stack.yml': STACK + services,
    'notes/package.json': '{}',
    'notes/server.js': SERVER,
    'notes/app.js': program(routes),
  };
  return CheckedStack.open('my-app', files, BUILD_NOTES, `${DEPLOY_NOTES} && sleep 20`);
}

test("a page's call that fails breaks it, at the line that calls localhost", async () => {
  const stack = await deployed(
    `${page('<script src="main.js"></script>')}
const query = () => new Promise((done, fail) => require('http').get({ host: 'localhost', port: 6379 }, done).on('error', fail));
app.get('/main.js', () => [200, "fetch('/api/items')"]);
app.get('/api/items', () => query().then(() => [200, ''], () => [500, '']));`,
    '  db:\n    image: redis:7\n',
  );
  expect((await stack.answers()).breach).toMatchObject({
    lead: 'Requests to :8080/api/items fail.',
    cause: expect.stringContaining('localhost'),
    place: { file: 'notes/app.js', line: 3 },
  });
  expect(await stack.remedies(await stack.check())).toEqual({ remedies: [], whyNone: '' });
});

test('a program that never answers breaks it', async () => {
  const stack = await deployed("app.get('/', () => new Promise(() => {}));");
  expect((await stack.answers()).breach).toMatchObject({
    cause: expect.stringContaining('gives no answer'),
    place: { file: 'notes/app.js', line: 2 },
  });
});

test('a slow call, a planned crash and a library do not break it', async () => {
  const html = `<script src="/jquery.min.js"></script><a href="/crash">Crash</a><script>fetch('/slow')</script>`;
  const stack = await deployed(`${page(html)}
app.get('/slow', () => new Promise((done) => setTimeout(done, 8000, [200, '']))); 
app.get('/crash', () => process.exit(1));`);
  expect(await stack.answers()).toMatchObject({ state: 'kept', note: expect.stringContaining(':8080/slow (200)') });
});

test('a write stays open until it is made, and is repeated where it cannot clash with itself', async () => {
  const routes = `${page("<script>const add = (body) => fetch('/users', { method: 'POST', body })</script>")}
const names = new Set(['root']);
app.post('/users', (name) => (names.has(name) ? [500, ''] : [201, String(names.add(name))]));`;
  const stack = await deployed(routes);
  expect(await stack.answers()).toMatchObject({ state: 'open', note: expect.stringContaining('`POST /users`') });
  await stack.run('curl -sf -d ann localhost:8080/users');
  expect(await stack.answers()).toMatchObject({
    state: 'kept',
    note: expect.stringContaining('accepts `POST /users`'),
  });
  await stack.run('curl -s -d root node2:8080/users');
  expect((await stack.answers()).breach).toMatchObject({
    lead: 'web fails on your request `POST /users`.',
    place: { file: 'notes/app.js', line: 4 },
  });
  await stack.write({ 'notes/app.js': program(routes.replace('500', '409')) });
  await stack.run(`${BUILD_NOTES} && ${DEPLOY_NOTES}`);
  await stack.run('sleep 30 && curl -sf -d bob localhost:8080/users');
  expect((await stack.answers()).state, 'the old version no longer counts').toBe('kept');
});

test('an error of the database that the program hides leaves it open, for a write and for a read', async () => {
  const routes = `const db = new (require('pg').Pool)({ host: 'db', user: 'postgres', password: 'x' });
const quiet = (sql) => () => db.query(sql).then(() => [200, 'done'], () => [200, '[]']);
app.get('/', quiet('SELECT 1'));
app.post('/notes', quiet('INSERT INTO note VALUES (1)'));
app.get('/notes', quiet('SELECT * FROM nots'));`;
  const db = '  db:\n    image: postgres:17\n    environment: { POSTGRES_PASSWORD: x }\n';
  const stack = await deployed(routes, db, 'RUN npm install pg\n');
  expect((await stack.answers()).state).toBe('kept');
  for (const [options, table] of [
    ['-d one', 'note'],
    ['', 'nots'],
  ]) {
    await stack.run(`curl -sf ${options} localhost:8080/notes`);
    expect(await stack.answers()).toMatchObject({
      state: 'open',
      note: expect.stringContaining(`relation "${table}" does not exist`),
    });
  }
});

test('an API without a page is open until it has answered, also behind a login', async () => {
  const stack = await deployed("app.get('/me', (_, { authorization }) => [200, authorization.slice(7)]);");
  expect(await stack.answers()).toMatchObject({ state: 'open', note: expect.stringContaining('(404)') });
  await stack.run('curl -sf -H "Authorization: Bearer ann" localhost:8080/me');
  expect((await stack.answers()).state).toBe('kept');
});

test('a failure behind which a stand-in runs is not blamed on the program', async () => {
  const routes =
    "app.get('/', () => fetch('http://api').then((one) => one.json()).then(({ a }) => [200, a.b]).catch(() => [500, '']));";
  const stack = await deployed(routes, '  api:\n    image: acme/api:1\n');
  expect(await stack.answers()).toMatchObject({ state: 'open', note: expect.stringContaining('stand-in') });
});

test('the supplied registry breaks no promise, even if it stays on one node', async () => {
  const files = {
    'own/Dockerfile': 'FROM nginx:1.27\n',
    'own/stack.yml': STACK.replace('3000', '80'),
  };
  const prepare = `${registryCommand(5000, { node: 'node1' })} && cd own &&
    docker build -q -t 127.0.0.1:5000/notes:v1 . && docker push -q 127.0.0.1:5000/notes:v1`;
  const others = (availability: string): string =>
    `for n in 2 3 4 5; do docker node update --availability ${availability} node$n; done`;
  // The task starts beside the registry, so no other node has its image.
  const deploy = `${others('pause')} && ${DEPLOY_NOTES} && sleep 10 && ${others('active')}`;
  const { verdicts } = await (await CheckedStack.open('3+2', files, prepare, deploy)).check();
  expect(verdicts[1]).toMatchObject({ state: 'open', note: expect.stringContaining("registry's node") });
  expect(verdicts.flatMap(({ breach }) => breach?.service ?? [])).not.toContain('registry');
});

test('its note gives no status for a database, and has words for a call of which nothing is known', async () => {
  const cache = '  db:\n    image: redis:7\n    ports: ["6379:6379"]\n';
  const stack = await deployed(
    page('<script>document.onclick = (e) => fetch(e.url, { method: e.how })</script>'),
    cache,
  );
  expect((await stack.answers()).note).toMatch(/^Not yet seen to work: a call that the page computes\./);
  const plain = await deployed(page('Hello'), cache);
  expect((await plain.answers()).note).toMatch(/ :6379\b(?! \()/);
});

test("the data's promise stays open while a form's text is kept only in the program's memory", async () => {
  const routes = `const names = [];
app.get('/', () => [200, '<form method="post" action="/add"><input name="name"></form>' + names]);
app.post('/add', (body) => [201, String(names.push(body))]);`;
  const volume = 'volumes:\n  up: { driver_opts: { type: nfs, o: addr=192.168.99.50, device: ":/srv/up" } }\n';
  const stack = await deployed(routes, `  files:\n    image: nginx\n    volumes: ["up:/up"]\n${volume}`);
  const { verdicts } = await stack.check();
  expect(verdicts[2]).toMatchObject({ state: 'open', note: expect.stringMatching(/`POST \/add`.*memory/) });
});

test("the data's promise stays open if a new task of the program empties the database", async () => {
  const routes = `const db = require('net').connect(6379, 'db', () => db.write('FLUSHALL\\r\\n')).on('error', () => process.exit(1)).resume();
app.get('/', () => [200, '']);
app.post('/add', () => [201, String(db.write('SET a b\\r\\n'))]);`;
  const volume = 'volumes:\n  up: { driver_opts: { type: nfs, o: addr=192.168.99.50, device: ":/srv/up" } }\n';
  const db =
    '  db:\n    image: redis\n    command: redis-server --appendonly yes --appendfsync always\n    volumes: ["up:/data"]\n';
  const stack = await deployed(routes, db + volume);
  await stack.run('curl -sf -d 1 localhost:8080/add && sleep 1');
  const { verdicts } = await stack.check();
  expect(verdicts[2]).toMatchObject({ state: 'open', note: expect.stringMatching(/new task of web.*db holds less/) });
});
