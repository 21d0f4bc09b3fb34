// @module-tag slow
import { expect, test, vi } from 'vitest';
import { PRIVATE_PROJECT } from '../../testing/fixtures/private-project.ts';
import { openStack } from '../../testing/fixtures/tested-stack.ts';

vi.setConfig({ testTimeout: 120_000 });

const nodes = { managers: 1, workers: 0 };
const share = { call: 'share', view: 'cluster' } as const;
const needed = { ...share, privateValues: 'needed' } as const;

/** Also looks into the base64 of secrets and configs. */
const leaksIn = (json: string): string[] =>
  json.replace(/"Data":"(.*?)"/g, (_, data: string) => atob(data)).match(/.{0,30}(PRIVATE(?! KEY)|UNUSED).{0,20}/g) ??
  [];

test.each([true, false])('a shared stack has no private value, and runs (only used files: %s)', async (onlyUsed) => {
  const { swarm, port } = await openStack('', { files: PRIVATE_PROJECT, nodes, onlyUsed });
  await swarm.waitFor('converged');
  const { file, contents } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  expect(contents).toContainEqual(
    expect.objectContaining({ name: 'POSTGRES_PASSWORD', is: 'replaced', isNeeded: false }),
  );
  expect(contents!.map(({ name }) => name)).not.toContain('TAG');
  const { link } = await port.call<'share'>(needed);
  expect((await port.call<'share'>({ ...share, privateValues: true })).file).toContain('PRIVATE-db');

  expect((await port.call<'open'>({ call: 'open', moment: { link } })).replay?.match).toBe('exact');
  const again = await swarm.run(
    'node1',
    'source stack-variables.sh && PORT=9443 docker stack deploy -c stack.yml copy',
  );
  expect(again.exit).toBe(0);
  expect((await swarm.waitFor('converged')).services).toHaveLength(6);
});

test('replaces what was chosen, edited or typed after the import', async () => {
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
  const { file, contents } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  expect(contents).toContainEqual(expect.objectContaining({ name: 'MYSQL_ROOT_PASSWORD', is: 'replaced' }));
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('replaces the credentials of a pasted swarm', async () => {
  const { swarm, port } = await openStack(
    'services:\n  a: { image: nginx, environment: [TOKEN=PRIVATE-1, PASS=docker] }',
    {
      nodes,
    },
  );
  await swarm.importSwarm((await swarm.run('node1', 'docker service inspect pasted_a')).stdout);
  const { file } = await port.call<'share'>(needed);
  expect(leaksIn(file)).toEqual([]);
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('keeps the files that came into use after the import, and masks values from the others', async () => {
  const files = {
    'stack.yml': 'services:\n  a:\n    image: nginx\n',
    'tools.yml': 'services:\n  b: { image: nginx }\n',
    'later.env': 'A=PRIVATE-later\n',
    'once.env': 'B=PRIVATE-once\n',
  };
  const { swarm, port } = await openStack('', { files, nodes });
  await swarm.run('node1', 'docker stack deploy -c tools.yml tools; docker run -d --env-file once.env nginx');
  await swarm.run('node1', 'echo "    env_file: later.env" >> stack.yml');
  const { file } = await port.call<'share'>(needed);
  expect(leaksIn(file)).toEqual([]);
  expect(Object.keys(JSON.parse(file).start.files)).toEqual(['stack.yml', 'tools.yml', 'later.env']);
  const { value } = await port.call<'mask'>({ call: 'mask', value: null, as: 'recording' });
  expect(JSON.stringify(value)).toMatch(/^\{"version":1,.*B=placeholder/);
});

test('files stay at home, and the needed ones are listed first', async () => {
  const files = {
    's.yml': `services:
  web: { image: nginx, ports: ["80:80"], volumes: ["./site:/usr/share/nginx/html", "./conf:/etc/nginx/conf.d"] }
  api: { image: acme/api, command: python /app.py, volumes: ["./app.py:/app.py"], configs: [app] }
  back: { image: acme/back }
  job: { image: alpine, command: sh /job/start.sh, volumes: ["./job:/job"] }
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD_FILE=/pw]
    volumes: ["./init:/docker-entrypoint-initdb.d", "./pw:/pw"]
configs: { app: { file: app.yml } }
`,
    'site/index.html': '<p>Welcome</p>\n',
    'site/a.js': "const password = process.env.DB_PASSWORD || 'PRIVATE-js';\n",
    'conf/a.conf': 'server { root /usr/share/nginx/html; proxy_set_header X-Api-Key PRIVATE-header; }\n',
    'app.py': "import os\npassword: str = 'PRIVATE-py'\n",
    'app.yml': 'api_keys:\n  - PRIVATE-list\nback: http://back:7123/PRIVATE\n',
    'job/start.sh': 'set -e\n. /job/more\n',
    'job/more': 'grep -q ready /job/state.txt\nsleep 9999\n',
    'job/state.txt': 'ready\n',
    'job/deploy.sh': 'upload PRIVATE-script\n',
    'init/1.sql': "CREATE TABLE u (p text PRIMARY KEY);\nINSERT INTO u VALUES ('a;PRIVATE'), ('it''s PRIVATE');\n",
    pw: 'PRIVATE-file',
  };
  const { swarm, port } = await openStack('', { files, nodes, onlyUsed: true });
  await swarm.waitFor('converged');
  await swarm.run('node1', 'echo PRIVATE-edit >> site/a.js; sleep 20');
  const { file, contents } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  const { contents: chosen, file: included } = await port.call<'share'>(needed);
  const neededFiles = chosen!.flatMap(({ kind, name, isNeeded }) => (kind === 'file' && isNeeded ? name : []));
  expect(neededFiles).toEqual(expect.arrayContaining(['job/start.sh', 'job/more']));
  expect(neededFiles.filter((name) => ['site/a.js', 'job/deploy.sh', 'pw'].includes(name))).toEqual([]);
  expect(contents!.map(({ isNeeded }) => isNeeded)).toEqual(
    contents!
      .map(({ isNeeded }) => isNeeded)
      .sort()
      .reverse(),
  );
  const value = [`$ cat app.py\n${files['app.py']}`.replaceAll('\n', '\r\n'), `printf '${files['app.yml']}'`];
  expect(leaksIn(JSON.stringify(await port.call<'mask'>({ call: 'mask', value, as: 'export' })))).toEqual([]);

  expect((await port.call<'open'>({ call: 'open', moment: { file: included } })).replay?.match).toBe('exact');
});

test('keeps the files that deploy the stack again', async () => {
  const files = {
    's.yml': 'services:\n  a: { image: "nginx:$TAG", networks: [edge] }\n',
    '.env.example': 'TAG=1.26\n',
  };
  const { port } = await openStack('', { files, nodes, onlyUsed: true });
  expect((await port.call<'share'>(share)).contents).toBeUndefined();
});

test('shares a history with a malformed request', async () => {
  const { port } = await openStack('services:\n  a: { image: nginx }\n', { nodes });
  const request = { method: 'POST', path: '/services/create', body: { TaskTemplate: null } } as const;
  await port.call<'request'>({ call: 'request', host: 'node1', request });
  expect((await port.call<'share'>(share)).file).toContain('"TaskTemplate":null');
});

test.each([
  'API_TOKEN: |\n        PRIVATE1\n        PRIVATE2',
  'API_TOKEN: >- # folded\r\n        PRIVATE1\r\n        PRIVATE2',
  'API_TOKEN: "PRIVATE1\\\n        PRIVATE2"',
  'API_TOKEN: "PRIVATE1\n  PRIVATE2"',
  'API_TOKEN: &token "PRIVATE\\x31"',
  'API_TOKEN: PRIVATE1${PART}PRIVATE2',
  'URL: postgres://me:PRIVATE1${PART}PRIVATE2@db/${PART}',
  "WORDPRESS_CONFIG_EXTRA: |\n        define( 'SMTP_PASSWORD', 'PRIVATE1' );\n        define('A', 1);",
  'RABBITMQ_ERLANG_COOKIE: PRIVATE1',
])('the stack file loses the value of %j, and deploys what the shared cluster runs', async (entry) => {
  const stack = `services:\n  a:\n    image: nginx\n    environment:\n      ${entry}\n      MODE: fast\n`;
  const { swarm, port } = await openStack('', { files: { 's.yml': stack, '.env': 'PART=12\n' }, nodes });
  await swarm.waitFor('converged');
  const { file } = await port.call<'share'>(needed);
  expect(leaksIn(file)).toEqual([]);
  expect(leaksIn(JSON.stringify(await port.call<'mask'>({ call: 'mask', value: stack, as: 'export' })))).toEqual([]);
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
  await swarm.run('node1', 'PART=12 docker stack deploy -c s.yml copy');
  const inspect = 'docker service inspect -f "{{json .Spec.TaskTemplate.ContainerSpec.Env}}" s_a copy_a';
  const [running, again] = (await swarm.run('node1', inspect)).stdout.split('\n');
  expect(again).toBe(running);
});

test('lists the variables that the stack file spells out', async () => {
  const { port } = await openStack('services:\n  a: { image: nginx, environment: [MODE=fast, PASSED] }\n', { nodes });
  const { contents } = await port.call<'share'>(share);
  expect(contents).toMatchObject([
    { kind: 'variable', name: 'MODE', text: 'fast', is: 'replaced' },
    { text: 'PASSED' },
  ]);
});

test('replaces the credentials that only a terminal has seen', async () => {
  const { port } = await openStack('services:\n  a: { image: nginx }\n', { nodes });
  const value = ['$ \x1b[Jexport DB_PASSWORD=PRIVATE\r\n', '$ \x1b[Jcurl -u admin:PRIVATE2 node1\r\n', 'PRIVATE\r\n'];
  expect(leaksIn(JSON.stringify(await port.call<'mask'>({ call: 'mask', value, as: 'terminal' })))).toEqual([]);
});

test('a variable stays private in a host name, an address or a path, as does a bare word that nothing sets', async () => {
  const files = {
    's.yml': `services:
  web:
    image: nginx
    hostname: \${HOST}
    extra_hosts: ["\${INTERN}:\${IP}"]
    volumes: ["/srv/\${CUSTOMER}/www:/www", "\${DATA}:/data", "\${VOLUME}:/more", "\${SITE}:/site"]
    environment: [PASSED, PRIVATEtoken]
volumes: { uploads: {} }
`,
    'pages/index.html': '',
    '.env': `HOST=PRIVATEhost\nINTERN=PRIVATE.corp\nIP=10.82.82.82\nCUSTOMER=PRIVATEfirm\nDATA=/mnt/PRIVATE
VOLUME=uploads\nSITE=./pages\nPASSED=PRIVATEpassed\n`,
  };
  const { swarm, port } = await openStack('', { files, nodes });
  await swarm.waitFor('converged');
  const { file, contents, needed } = await port.call<'share'>(share);
  expect([leaksIn(file), file.includes('10.82'), needed]).toEqual([[], false, undefined]);
  expect(
    contents!
      .map(({ name }) => name)
      .toSorted()
      .join(' '),
  ).toBe('CUSTOMER DATA Env HOST INTERN IP PASSED');
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
  expect((await swarm.run('node1', 'source s-variables.sh && docker stack deploy -c s.yml copy')).exit).toBe(0);
  expect((await swarm.waitFor('converged')).services).toHaveLength(2);
});
