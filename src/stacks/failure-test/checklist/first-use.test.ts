// @module-tag slow
import { expect, test } from 'vitest';
import { notesFiles } from '../../../content/examples/notes.ts';
import { goalOf } from '../../../protocol/checklist.ts';
import { BUILD_NOTES, CheckedStack, DEPLOY_NOTES } from '../../../testing/fixtures/checked-stack.ts';

const statesOf = ({ verdicts }) => verdicts.map(({ state }) => state);
const notes = (files) => CheckedStack.open('my-app', files, BUILD_NOTES, DEPLOY_NOTES);
const changed = (file, from, to) => ({ [file]: notesFiles[file].replace(from, to) });

const CREATE = "pool.query('CREATE TABLE IF NOT EXISTS messages (id SERIAL PRIMARY KEY, text TEXT NOT NULL)');";
const GUESTBOOK = `import express from 'express';
import pg from 'pg';
const pool = new pg.Pool({ host: 'db', user: 'postgres', password: 'example' });
${CREATE}
const app = express().use(express.urlencoded());
app.get('/', async (req, res) => {
  const { rows } = await pool.query('SELECT * FROM messages');
  res.send('<form method="post" action="/add"><input name="text"></form>' + rows.length);
});
app.post('/add', async (req, res) => {
  await pool.query('INSERT INTO messages (text) VALUES ($1)', [req.body.text]);
  res.redirect('/');
});
app.listen(3000);
`;

test('a program that creates its table at its start reaches all five, but not on leftover data', async () => {
  const stack = await notes({ 'notes/app.js': GUESTBOOK });
  await stack.swarm.time.advance(60);
  const [shared] = (await stack.remedies(await stack.check())).remedies;
  expect(shared).toMatchObject({
    label: 'Store it on NFS',
    afterwards: [expect.stringMatching(/^until .*UpdateStatus.* notes_db /), 'docker service update --force notes_app'],
  });
  await stack.apply(shared);
  expect(statesOf((await stack.follow()).checklist)).toEqual(['kept', 'kept', 'kept', 'kept', 'kept']);

  await stack.write({ 'notes/app.js': GUESTBOOK.replace(CREATE, '') });
  await stack.run(`${BUILD_NOTES} && ${DEPLOY_NOTES}`);
  await stack.swarm.time.advance(60);
  expect(goalOf(await stack.check()).breach).toMatchObject({
    lead: 'app works only with the data that is left here.',
    cause: expect.stringContaining('relation "messages" does not exist'),
  });
});

test('requests that fail after a known loss of data do not count against a health check', async () => {
  const stack = await notes({ 'notes/app.js': GUESTBOOK });
  await stack.swarm.time.advance(60);
  await stack.check();
  const { found } = await stack.port.call({ call: 'promise-remedies', promise: 'updates' });
  expect(found.remedies).toMatchObject([{ label: 'Add a health check' }]);
});

test('a form that fails breaks the first promise, at its route', async () => {
  const stack = await notes(changed('notes/app.js', 'VALUES ($1)', 'VALUES (?)'));
  const checklist = await stack.check();
  expect(checklist.verdicts[0].breach).toMatchObject({
    lead: 'app fails when its form is submitted.',
    cause: expect.stringMatching(/`POST \/` with `text=3`.*status 500.*syntax error/),
    place: { file: 'notes/app.js', line: 24 },
  });
  expect(await stack.remedies(checklist)).toEqual({ remedies: [], whyNone: '' });
});

test('an error that a route throws is marked at its line of the code', async () => {
  const stack = await notes(changed('notes/app.js', 'const TITLE', 'const TITEL'));
  expect((await stack.check()).verdicts[0].breach).toMatchObject({
    cause: expect.stringContaining('TITLE is not defined'),
    place: { file: 'notes/app.js', line: 16 },
  });
});

test('a client that falls back to localhost is told what that is', async () => {
  const stack = await notes(changed('notes/stack.yml', 'DB_HOST:', 'DB_HOTS:'));
  expect((await stack.check()).verdicts[0].breach.cause).toMatch(/localhost is that container itself.*ECONNREFUSED/);
});

test('a refused login is named at its variable', async () => {
  const stack = await notes(changed('notes/stack.yml', 'DB_PASSWORD: example', 'DB_PASSWORD: other'));
  expect((await stack.check()).verdicts[0].breach).toMatchObject({
    cause: expect.stringMatching(/refuses the login.*DB_PASSWORD/),
    place: { file: 'notes/stack.yml', line: 8 },
  });
});

const ghost = (port, more = '') => `services:\n  blog:\n    image: ghost:5\n    ports: ["80:${port}"]\n${more}`;
const DEPLOY = 'docker stack deploy -c s.yml shop';
const typed = (text) => CheckedStack.open('1+2', { 'shop/s.yml': text }, 'cd shop', DEPLOY);

test('a stand-in that listens on another port does not answer', async () => {
  const checklist = await (await typed(ghost(80))).check();
  expect(statesOf(checklist)).toEqual(['broken', 'untested', 'untested', 'untested', 'untested']);
  expect(goalOf(checklist).breach).toMatchObject({ cause: expect.stringContaining('2368'), place: { line: 4 } });
});

test('a stand-in gets an example of a health check that works, and is named for real hosts', async () => {
  const stack = await typed(ghost(2368));
  await stack.swarm.time.advance(60);
  const { verdicts } = await stack.check();
  expect(verdicts[0]).toMatchObject({ state: 'assumed', isReadOnly: true });
  const [, example] = /This image has node: `(.*)`/.exec(verdicts[3].breach.advice);
  const { project } = await stack.port.call({ call: 'export-project', host: 'node1', folder: '/home/docker/shop' });
  expect(project.files['DEPLOY.md']).toContain('Only a stand-in ran for blog.');
  await stack.write({ 'shop/s.yml': ghost(2368, `    ${example}\n    deploy: { replicas: 2 }\n`) });
  await stack.run(DEPLOY);
  const { state, breach } = (await stack.check()).verdicts[3];
  expect([state, breach]).toEqual(['assumed', undefined]);
});

test('a health check without its tool is told one that the image has', async () => {
  const stack = await typed(ghost(2368, '    healthcheck: { test: curl -f localhost:2368, interval: 2s }\n'));
  expect(goalOf(await stack.check()).breach.advice).toContain('This image has node');
});

test('a volume of an unknown image is not said to hold its data', async () => {
  const stack = await typed(`services:
  web:
    image: acme/web:1
    ports: ["80:80"]
    volumes: ["data:/data"]
    deploy:
      placement: { constraints: [node.hostname == node2] }
volumes:
  data:
`);
  expect((await stack.check()).verdicts[2].note).toMatch(/^Every new task of web finds its volume\. Whether/);
});

test('a database that starts only on its old volume is not ready for real hosts', async () => {
  const text = `services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
    healthcheck: { test: curl -fs localhost, interval: 5s }
    deploy:
      update_config: { order: start-first, failure_action: rollback }
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: x }
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      update_config: { failure_action: rollback }
volumes:
  data:
    driver_opts: { type: nfs, o: addr=192.168.99.50, device: ":/srv/db" }
`;
  const stack = await CheckedStack.open('my-app', { 'shop/s.yml': text }, 'cd shop', DEPLOY);
  await stack.run(`sleep 30 && sed -i s/PASSWORD/PASWORD/ s.yml && ${DEPLOY}`);
  expect(goalOf(await stack.check()).breach).toMatchObject({
    lead: 'db works only with the data that is left here.',
    cause: expect.stringMatching(/password/i),
  });
});
