// @module-tag slow
import { expect, test, vi } from 'vitest';
import { PRIVATE_PROJECT } from '../../testing/fixtures/private-project.ts';
import { openStack } from '../../testing/fixtures/tested-stack.ts';
import { connect } from '../../testing/saved-work/page-calls.ts';

vi.setConfig({ testTimeout: 120_000 });

const nodes = { managers: 1, workers: 0 };
const share = { call: 'share', view: 'cluster' } as const;
/** Also looks into the base64 of secrets and configs. */
const leaksIn = (json: string): string[] =>
  json.replace(/"Data":"(.*?)"/g, (_, data: string) => atob(data)).match(/.{0,30}(PRIVATE(?! KEY)|UNUSED).{0,20}/g) ??
  [];

/** Shares with the texts that begin ticked. */
async function ticked(port) {
  const { contents } = await port.call({ ...share, call: 'list-texts' });
  return port.call({ ...share, privateValues: contents.flatMap(({ id, beginsTicked }) => (beginsTicked ? id : [])) });
}

const namesOf = ({ contents }, is) =>
  contents.flatMap((item) => (item.is === is ? item.name + (item.isEarlier ? '~' : '') : []));

test.each([true, false])(
  "a stack without the user's text has no file, and runs (only used files: %s)",
  async (onlyUsed) => {
    const { swarm, port } = await openStack('', { files: PRIVATE_PROJECT, nodes, onlyUsed });
    await swarm.waitFor('converged');
    const { file, link } = await port.call<'share'>(share);
    expect(leaksIn(file)).toEqual([]);
    expect((await port.call<'share'>({ ...share, privateValues: true })).file).toContain('PRIVATE-db');
    const chosen = await ticked(port);
    expect(namesOf(chosen, 'kept')).toEqual(expect.arrayContaining(['stack.yml', 'conf/default.conf']));
    expect(namesOf(chosen, 'replaced')).toEqual(
      expect.arrayContaining(
        ['.env', 'api.env', 'token', 'POSTGRES_PASSWORD'].map((name) => expect.stringContaining(name)),
      ),
    );
    expect(chosen.file).not.toMatch(
      /PRIVATE-|PRIVATE0|PRIVATEsigning|literal|UNUSEDssh|UNUSEDtls|UNUSED-(retired|production|tfvars)/,
    );

    const { replay } = await port.call<'open'>({ call: 'open', moment: { link } });
    expect(replay!.omitted).toContainEqual({ kind: 'file', name: 'stack.yml' });
    expect((await swarm.run('node1', 'cat stack.yml')).exit).toBe(1);
    expect((await swarm.run('node1', 'docker service ls -q | wc -l')).stdout).toBe('3\n');
  },
);

test('withholds what was chosen, edited or typed after the import', async () => {
  const stack = `services:
  db: { image: "postgres:16", environment: [A=$CHOSEN, B=$EDITED], env_file: db.env, secrets: [key] }
  sql: { image: "mysql:8", environment: [MYSQL_ROOT_PASSWORD=mysql] }
secrets: { key: { external: true } }
`;
  const choices = {
    'variable:CHOSEN': 'PRIVATE-chosen',
    'variable:GONE': 'PRIVATE-gone',
    'file:db.env': 'POSTGRES_PASSWORD=PRIVATE-file',
    'external:secret key': 'PRIVATE first\nPRIVATE second',
  };
  const { swarm, port } = await openStack('', { files: { 's.yml': stack, '.env': 'EDITED=1' }, nodes, choices });
  await swarm.run('node1', 'echo EDITED=PRIVATE-edit > .env; echo PRIVATE-typed | docker secret create more -');
  await swarm.run('node1', 'docker service update -d --env-add API_KEY=PRIVATE-flag s_db');
  await swarm.run('node1', 'docker login -u me -p PRIVATE-login; docker pull nginx');
  for (const { file, contents } of [await port.call<'share'>(share), await ticked(port)]) {
    expect(leaksIn(file)).toEqual([]);
    expect(contents).toContainEqual(expect.objectContaining({ name: 'MYSQL_ROOT_PASSWORD', is: 'replaced' }));
    expect((await connect()({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
  }
  const { value } = await port.call<'mask'>({ call: 'mask', value: null, as: 'recording' });
  expect(JSON.stringify(value)).toMatch(/^\{"version":1,.*API_KEY=placeholder/);
  expect(leaksIn(JSON.stringify(value))).toEqual([]);
});

test('withholds the credentials of a pasted swarm', async () => {
  const stack = 'services:\n  a: { image: nginx, environment: [TOKEN=PRIVATE-1, PASS=docker] }';
  const { swarm, port } = await openStack(stack, { nodes });
  await swarm.importSwarm((await swarm.run('node1', 'docker service inspect pasted_a')).stdout);
  const { file } = await ticked(port);
  expect(leaksIn(file)).toEqual([]);
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('the current files that the cluster has read begin ticked', async () => {
  const files = {
    's.yml': `services:
  web: { image: nginx, ports: ["80:80"], volumes: ["./site:/usr/share/nginx/html"], configs: [app], env_file: web.vars }
configs: { app: { file: app.yml } }
# PRIVATE-comment
`,
    'site/index.html': '<p>Welcome</p>\n',
    'app.yml': 'colour: mauve\n',
    'web.vars': 'A=PRIVATE-variable\n',
    'notes.txt': 'PRIVATE-notes\n',
  };
  const { swarm, port } = await openStack('', { files, nodes });
  await swarm.waitFor('converged');
  await swarm.run('node1', 'sed -i /PRIVATE/d s.yml');
  const shared = await ticked(port);
  expect(namesOf(shared, 'kept').toSorted()).toEqual(['app.yml', 's.yml', 'site/index.html']);
  expect(namesOf(shared, 'replaced').toSorted()).toEqual(['A', 'notes.txt', 's.yml~', 'web.vars']);
  expect(leaksIn(shared.file)).toEqual([]);
  expect((await port.call<'open'>({ call: 'open', moment: { file: shared.file } })).replay?.match).toBe('exact');
  expect((await swarm.run('node1', 'curl -s node1; head -1 s.yml')).stdout).toBe('<p>Welcome</p>\nservices:\n');
});

test('shares a history with a malformed request', async () => {
  const { port } = await openStack('services:\n  a: { image: nginx }\n', { nodes });
  const request = { method: 'POST', path: '/services/create', body: { TaskTemplate: null } } as const;
  await port.call<'request'>({ call: 'request', host: 'node1', request });
  expect((await port.call<'share'>(share)).file).toContain('"TaskTemplate":null');
});

test('a terminal loses the withheld values that it has printed, and keeps its commands', async () => {
  const { swarm, port } = await openStack('services:\n  a: { image: nginx, environment: [A=PRIVATE-1] }\n', { nodes });
  await swarm.run('node1', 'echo B=PRIVATE-2 > .env; curl node1/api/notes');
  const value = ['$ curl node1/api/notes', '["A=PRIVATE-1"]', 'PRIVATE-2'];
  const { value: masked } = await port.call<'mask'>({ call: 'mask', value, as: 'terminal' });
  expect(masked).toEqual([
    value[0],
    expect.stringMatching(/^\["A=placeholder\d"\]$/),
    expect.stringMatching(/^placeholder\d$/),
  ]);
});

test('the simulated login is no text of the user, and the replay repeats a read that needs a withheld value', async () => {
  const files = {
    'stack.yml':
      'services:\n  web: { image: "ann/notes:1", build: ., ports: ["81:3000"], environment: [MODE=Dachs-31] }\n',
    Dockerfile: 'FROM node:26\nCOPY app.js .\nCMD ["node", "app.js"]\n',
    'app.js': `const works = (url) => url === '/' || process.env.MODE.includes('-');
require('http').createServer((q, r) => r.writeHead(works(q.url) ? 200 : 500).end()).listen(3000);`,
  };
  const call = connect();
  const { plan } = await call({ call: 'read-import', files, nodes, onlyUsed: true, buildsCode: true });
  await call({ call: 'load', start: plan.start, paused: true });
  for (const command of [...plan.buildCommands, 'sleep 10', 'curl node1:81/api/notes'])
    await call({ call: 'run', host: 'node1', command });
  const { contents } = await call({ ...share, call: 'list-texts' });
  expect(contents.flatMap(({ kind, beginsTicked }) => (beginsTicked ? [] : kind))).toEqual(['variable', 'request']);
  const privateValues = contents.flatMap(({ id, beginsTicked }) => (beginsTicked ? id : []));
  const { differences } = await call({ ...share, call: 'compare-shared', run: '', privateValues });
  expect(differences).toEqual([{ code: 'answer', port: 81 }]);
});
