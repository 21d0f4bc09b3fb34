// @module-tag slow
import { expect, test } from 'vitest';
import { goalOf } from '../../../protocol/checklist.ts';
import { BUILD_NOTES, CheckedStack, DEPLOY_NOTES } from '../../../testing/fixtures/checked-stack.ts';

const ALL_KEPT = ['kept', 'kept', 'kept', 'kept', 'kept'];
const statesOf = ({ verdicts }) => verdicts.map(({ state }) => state);
const starter = () => CheckedStack.open('my-app', {}, BUILD_NOTES, DEPLOY_NOTES);
const typed = (text) =>
  CheckedStack.open('3+2', { 'shop/s.yml': text }, 'cd shop', 'docker stack deploy -c s.yml shop');

test('the starter breaks three promises, and its remedies lead to all five', async () => {
  const stack = await starter();
  const first = await stack.check();
  expect(statesOf(first)).toEqual(['kept', 'kept', 'broken', 'broken', 'broken']);
  expect(first.verdicts.flatMap(({ standIns }) => standIns)).toEqual([]);
  expect(goalOf(first).breach).toMatchObject({
    lead: expect.stringMatching(/^If node\d fails, db loses its data/),
    place: { file: 'notes/stack.yml', line: 16 },
  });
  const [shared, pinned] = (await stack.remedies(first)).remedies;
  expect(shared.summary).toMatch(/^back in \d+\ss; depends on the NFS server/);
  expect(pinned.summary).toMatch(/does not survive node\d/);
  await stack.apply(shared);
  const { applied, checklist } = await stack.follow();
  expect(applied).toEqual(['Add a health check', 'Roll back on failure']);
  expect(statesOf(checklist), 'the form gives the new volume its data').toEqual(ALL_KEPT);
  expect(checklist.verdicts[0].isReadOnly).toBeUndefined();
  expect((await stack.run('cat stack.yml')).match(/failure_action: rollback/g), 'also for db').toHaveLength(2);
  expect(await stack.checkUse(), 'nothing is new').toBeNull();
  await stack.run('curl -s -d text=tea localhost:8080');
  expect(statesOf(await stack.checkUse())).toEqual(ALL_KEPT);

  const node = (await stack.run('docker service ps -f desired-state=running --format {{.Node}} notes_db')).trim();
  await stack.swarm.fault('power-off', node);
  await stack.swarm.time.advance(90);
  expect((await stack.swarm.run(node === 'node2' ? 'node3' : 'node2', 'curl -s localhost:8080')).stdout).toContain(
    'tea',
  );
});

test('a pinned database keeps its data, but does not survive its node until it moves to NFS', async () => {
  const stack = await starter();
  await stack.apply((await stack.remedies(await stack.check())).remedies[1]);
  await stack.run('curl -s -d text=tea localhost:8080');
  const pinned = await stack.check();
  expect(statesOf(pinned).slice(1, 3)).toEqual(['broken', 'kept']);
  await stack.apply((await stack.remedies(pinned)).remedies[0]);
  await stack.run('curl -s -d text=tea localhost:8080');
  expect(statesOf(await stack.check()).slice(1, 3)).toEqual(['kept', 'kept']);
});

const OWN = {
  Redis: {
    base: 'node:24-slim',
    client: 'redis',
    code: `const db = require('redis').createClient({ url: 'redis://db:6379' });
db.on('error', console.error);
db.connect();
const count = () => db.incr('visits');`,
    db: 'image: redis:7',
  },
  PostgreSQL: {
    base: 'node:22-alpine',
    client: 'pg',
    code: `const db = new (require('pg').Pool)({ host: 'db', user: 'postgres', password: 'x' });
const count = () => db.query('CREATE TABLE IF NOT EXISTS v (n INT)').then(() => db.query('INSERT INTO v VALUES (1)'));`,
    db: 'image: postgres:17\n    environment: { POSTGRES_PASSWORD: x }',
  },
  MySQL: {
    base: 'node:26',
    client: 'mysql2',
    code: `const db = require('mysql2/promise').createPool({ host: 'db', user: 'root', password: 'x', database: 'own' });
const count = () => db.query('CREATE TABLE IF NOT EXISTS v (n INT)').then(() => db.query('INSERT INTO v VALUES (1)'));`,
    db: 'image: mysql:8.4\n    environment: { MYSQL_ROOT_PASSWORD: x, MYSQL_DATABASE: own }\n    volumes:\n      - { type: volume, source: data, target: /var/lib/mysql }\nvolumes:\n  data:',
  },
};

// The swarm has no file server, and its registry keeps the images in its task.
test.each(Object.keys(OWN))('an own application with %s reaches all five', async (name) => {
  const { base, client, code, db } = OWN[name];
  const files = {
    'own/Dockerfile': `FROM ${base}\nWORKDIR /app\nRUN npm install express ${client}\nCOPY app.js .\nCMD ["node", "app.js"]\n`,
    'own/app.js': `${code}\nrequire('express')().get('/', async (req, res) => res.send(String(await count()))).listen(3000);\n`,
    'own/stack.yml': `services:\n  web:\n    image: 127.0.0.1:5000/own:$TAG\n    ports: ["80:3000"]\n    deploy:\n      replicas: 2\n  db:\n    ${db}\n`,
  };
  const prepare = `docker service create -q --name registry -p 5000:5000 registry:3 && cd own && export TAG=1 &&
    docker build -q -t 127.0.0.1:5000/own:1 . && docker push -q 127.0.0.1:5000/own:1`;
  const stack = await CheckedStack.open('3+2', files, prepare, 'docker stack deploy -c stack.yml own');
  const { applied, checklist } = await stack.follow();
  await stack.run('curl -s localhost');
  expect(statesOf((await stack.checkUse()) ?? checklist)).toEqual(ALL_KEPT);
  expect(applied).toEqual(expect.arrayContaining(['Store the images on NFS', 'Store it on NFS']));
  if (name === 'Redis') expect(await stack.run('cat stack.yml')).toContain('--save 1 1');
});

test('a stack file alone reaches all that it allows', async () => {
  const stack = await typed('services:\n  web:\n    image: nginx:1.27\n    ports: ["80:80"]\n');
  expect(statesOf(await stack.check())).toEqual(['kept', 'kept', 'untested', 'broken', 'broken']);
  expect(statesOf((await stack.follow()).checklist)).toEqual(['kept', 'kept', 'untested', 'kept', 'kept']);
  expect(await stack.run('cat s.yml')).toContain('curl -fso');
});

test('a rollback must also catch a version that crashes, and a stand-in is named', async () => {
  const stack = await typed(`services:
  web:
    image: acme/web:1
    ports: ["80:80"]
    deploy:
      update_config: { failure_action: rollback, monitor: 1s }
`);
  const { verdicts } = await stack.check();
  expect(verdicts[0]).toMatchObject({ state: 'assumed', standIns: ['web'] });
  expect(verdicts[4].breach).toMatchObject({ experiment: 'broken-release:shop_web@crash' });
  const { found } = await stack.port.call({ call: 'promise-remedies', promise: 'rollback' });
  expect(found.remedies[0].changes[0].diff).toContain('monitor: 30s');
});

const OWN_STACK = `services:
  web:
    image: 127.0.0.1:5000/notes:v1
    ports: ["80:3000"]
    deploy:
      update_config: { failure_action: rollback }
`;
const ownProgram = (code, more = '') => {
  const files = {
    'notes/Dockerfile':
      'FROM node:26-alpine\nWORKDIR /app\nRUN npm install redis\nCOPY app.js .\nCMD ["node", "app.js"]\n',
    'notes/app.js': `${code}\nrequire('http').createServer((_, response) => response.end(String(visit()))).listen(3000);\n`,
    'notes/stack.yml': OWN_STACK + more,
  };
  return CheckedStack.open('my-app', files, BUILD_NOTES, DEPLOY_NOTES);
};

test('a file that the program writes into its container is lost data', async () => {
  const stack = await ownProgram("\nconst visit = () => require('fs').appendFileSync('visitors.txt', 'one');");
  expect((await stack.check()).verdicts[2].breach).toMatchObject({
    lead: 'Every new task of web starts without /app/visitors.txt.',
    place: { file: 'notes/app.js', line: 2 },
  });
});

test('a version that was rolled back is explained by its exception, or by its health check', async () => {
  const stack = await ownProgram('const visit = () => 1;');
  await stack.swarm.time.advance(30);
  await stack.run(`cp app.js good && sed -i '1a titel;' app.js && ${BUILD_NOTES} && ${DEPLOY_NOTES}`);
  await stack.swarm.time.advance(60);
  expect(goalOf(await stack.check()).breach).toMatchObject({
    cause: expect.stringContaining('ReferenceError: titel is not defined'),
    place: { file: 'notes/app.js', line: 2 },
  });
  await stack.write({
    'notes/stack.yml': `${OWN_STACK}    healthcheck: { test: curl -f localhost:3000, interval: 2s }\n`,
  });
  await stack.run(`cp good app.js && ${BUILD_NOTES} && ${DEPLOY_NOTES}`);
  expect(goalOf(await stack.check()).breach).toMatchObject({
    cause: expect.stringMatching(/health check fails.*curl: not found/),
    place: { file: 'notes/stack.yml', line: 7 },
  });
});

test("a client's unhandled error is named with its line", async () => {
  const code =
    "const db = require('redis').createClient({ url: 'redis://db' });\ndb.connect();\nconst visit = () => 1;";
  const stack = await ownProgram(code, '  db:\n    image: redis:7\n');
  for (const update of ['--update-monitor 90s notes_web', 'notes_db']) {
    await stack.swarm.time.advance(30);
    await stack.run(`docker service update -d --force ${update}`);
  }
  expect(goalOf(await stack.check()).breach).toMatchObject({
    cause: expect.stringContaining('`error` event'),
    place: { file: 'notes/app.js', line: 1 },
  });
});

test('nothing else is promised while the stack does not answer', async () => {
  const stack = await typed('services:\n  web:\n    image: nginx:1.27\n    ports: ["80:8080"]\n');
  expect(statesOf(await stack.check())).toEqual(['broken', 'untested', 'untested', 'untested', 'untested']);
});

test('the report names the line and tries a fix for a file that was typed', async () => {
  const stack = await typed('services:\n  db:\n    image: redis:7\n    volumes: ["data:/data"]\nvolumes:\n  data:\n');
  expect((await stack.swarm.failureTest()).problems).toMatchObject([
    { cases: [{ place: { file: 'shop/s.yml', line: 4 } }], fix: { changes: [{ file: 'shop/s.yml' }] } },
  ]);
});
