import { expect, it } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import { requestOf } from '../docker-output/request-of.ts';
import { tryImport } from './read-import.ts';

const imported = (request: ImportRequest) =>
  tryImport(
    { nodes: { managers: 1, workers: 0 }, ...request },
    { createWorld: (start) => createCluster(start), turn: () => new Promise((resolve) => void setImmediate(resolve)) },
  );

const stack = `services:
  web:
    image: nginx:\${TAG}
    ports: ["\${WEB_PORT}:80"]
    environment: ["DB_HOST=\${DB_HOST?}"]
    configs: [{ source: main, target: /etc/nginx/nginx.conf }]
    networks: [edge]
    deploy: { replicas: "\${COUNT}" }
  store:
    image: postgres:16
    env_file: ../store.env
configs:
  main: { file: nginx.conf }
networks:
  edge: { external: true }
`;

it('runs a folder with what it lacks, and imports it again with a choice', async () => {
  const files = { 'My Shop/docker-compose.yml': stack, 'My Shop/.env': 'COUNT=2\r\n' };
  const { plan, world, runner } = await imported({ files });
  await runner.driver.advance(world.now + 45_000_000);
  const counts = world.snapshot().services.map(({ name, running }) => `${name} ${running}`);
  expect(counts.sort()).toEqual(['my-shop_store 1', 'my-shop_web 2']);
  expect(plan.start.files?.['docker-compose.yml']).toBe(stack);
  expect(plan.start.imported?.assumptions).toMatchObject([
    { id: 'variable:TAG', value: 'latest' },
    { id: 'variable:WEB_PORT', value: '80' },
    { id: 'variable:DB_HOST', value: 'store' },
    { id: 'file:/home/store.env' },
    { id: 'file:nginx.conf' },
    { id: 'external:network edge' },
  ]);
  const again = await imported({ ...requestOf(plan.start), choices: { 'variable:WEB_PORT': '9000' } });
  expect(again.plan.command).toBe(plan.command);
  expect(again.world.snapshot().services.flatMap(({ ports }) => ports)).toMatchObject([{ published: 9000 }]);
});

it('adds an override, and names the stacks that it leaves out', async () => {
  const base = 'services:\n  web: { image: nginx }\n';
  const override = 'services:\n  web: { deploy: { replicas: 2 } }\n';
  const { plan } = await imported({ files: { 'stack.yml': base, 'more.yml': override, 'tools/x.yml': base } });
  expect(plan.candidates).toEqual([['stack.yml', 'more.yml'], ['tools/x.yml']]);
  expect(plan.notes.join()).toContain('tools/x.yml');
  const { notes } = (await imported({ files: { 'stack.yml': base, 'more.yml': override } })).plan;
  expect(notes).toEqual([expect.stringContaining('stack.yml + more.yml')]);
});

it('leaves out an override file unless it is named, as Docker does, and says so', async () => {
  const files = {
    'compose.yml': 'services:\n  web: { image: nginx }\n',
    'compose.override.yml': 'services:\n  web: { deploy: { replicas: 2 } }\n',
  };
  const { plan } = await imported({ files });
  expect(plan.notes).toEqual([expect.stringMatching(/^compose.override.yml is left out, because docker stack deploy/)]);
  expect(plan.start.imported?.stackFiles).toEqual(['compose.yml']);
  expect(plan.candidates).toEqual([Object.keys(files)]);
  for (const request of [{ mergesOverride: true }, { stackFiles: Object.keys(files) }])
    expect((await imported({ files, ...request })).plan.start.imported?.stackFiles).toEqual(Object.keys(files));
});

it('refuses a stack that is complete only with its override file, and names that file', async () => {
  const files = {
    'compose.yml': 'services:\n  web: { build: . }\n',
    'compose.override.yml': 'services:\n  web: { image: nginx }\n',
  };
  await expect(imported({ files, asWritten: true })).rejects.toThrow(/no image.*compose.override.yml is left out/s);
});

it.each([
  ['services:\n\tweb:\n\t\timage: nginx\n', 'Line 2 is indented with a tab'],
  ['services:\r\n  web:\r\n    image: nginx\r\n  \tports: []\r\n', 'Line 4 is indented with a tab'],
  ['```yaml\nservices:\n  web: { image: nginx }\n```\n', 'Line 1 is a Markdown code fence'],
  ['~~~\r\nservices:\r\n  web: { image: nginx }\r\n~~~\r\n', 'Line 1 is a Markdown code fence'],
  ['services:\n  web:\n    image: nginx\n```\n', 'Line 4 is a Markdown code fence'],
  ['Try this:\n\n```yaml\nservices:\n\tweb: { image: nginx }\n```\n', 'Line 3 is a Markdown code fence'],
])('names the cause in %j', async (text, cause) => {
  await expect(imported({ files: { 'a.yml': text } })).rejects.toThrow(cause);
});

const WEB = 'services:\n  web:\n    image: nginx\n    environment: [A=“b”]\n';

it.each([
  [`${WEB}---\nservices:\n  db: { image: redis }\n`, 5, 'second YAML document'],
  [`${WEB}    ports:\n      - 81:80\n      - 8080: 80\n`, 7, 'space after a colon'],
  [`${WEB}    volumes:\n      - ./a: /a\n`, 6, 'space after a colon'],
  [`${WEB}    labels:\n      - a: b\n`, 6, 'NAME=value'],
  [`${WEB}    deploy:\n      replicas: {{ n }}\n`, 6, 'template'],
  [`${WEB}{% if a %}\n    init: true\n{% endif %}\n`, 5, 'template'],
  [`${WEB}    hostname: {{.Node.Hostname}}\n`, 5, 'in quotes'],
  [`${WEB}    ports:\n      - “8080:80”\n`, 6, 'curly quotes'],
  ['services:\n  web:\n    image: ‘nginx’\n', 3, 'curly quotes'],
  [`${WEB}    deploy:\n      replicas:3\n`, 6, 'no space after'],
  [`${WEB}    deploy:\n      replicas:3\n      mode: replicated\n`, 6, 'no space after'],
  [`${WEB}<<<<<<< HEAD\n    init: true\n=======\n    init: false\n>>>>>>> other\n`, 5, 'Git conflict'],
  ['{\\rtf1\\ansi\n\\f0\\fs24 \\cf0 services:\\\n  web:\\\n    image: nginx}', 1, 'RTF'],
  ['{\\rtf1\\ansi\nversion: "3"\\par\nservices:\\par\n  web:\\par\n}', 1, 'RTF'],
])('names the line and the cause in %j', async (text, line, cause) => {
  await expect(imported({ files: { 'a.yml': text } })).rejects.toThrow(new RegExp(`^a.yml:${line}: .*${cause}`, 's'));
});

it('takes a file whose other documents are empty', async () => {
  const { world } = await imported({ files: { 'a.yml': `---\n${WEB}---\n# The end\n` } });
  expect(world.snapshot().services).toHaveLength(1);
});

it('counts the lines above pasted tabs, and does not blame those of a script', async () => {
  await expect(imported({ text: '$ cat a.yml\nservices:\n\tweb:\n\t\timage: nginx\n' })).rejects.toThrow(
    'Line 3 is indented',
  );
  const text = 'services:\n  web:\n    image: a: b\n    command: |\n      a\n      \tb\n      ```\n';
  await expect(imported({ files: { 'a.yml': text } })).rejects.toThrow(/^a.yml:\d: yaml: .*$/);
});

it('takes a name as it is typed, keeps it for the next import, and refuses an invalid one', async () => {
  const text = 'services:\n  php: { image: nginx, environment: { SELF: "http://My_Stack_php" } }\n';
  const { plan } = await imported({ text, stackName: 'My_Stack' });
  expect(plan).toMatchObject({ needsName: true, notes: [] });
  expect((await imported(requestOf(plan.start))).world.snapshot().services).toMatchObject([{ name: 'My_Stack_php' }]);
  for (const stackName of ['', 'a b', '-a', 'a;b'])
    await expect(imported({ text, stackName })).rejects.toThrow("cannot be a stack's name");
});

it('deploys a file that Docker refuses with a further file, and says so', async () => {
  const text = 'services:\n  web: { image: nginx, networks: [edge] }\n';
  const { plan, runner } = await imported({ files: { 'a.yml': text } });
  expect(plan.command).toBe('docker stack deploy -c a.yml -c a-overrides.yml a');
  expect(plan.notes[0]).toMatch(/^As written, this stack would not start .* networks\.edge\.external\.$/);
  expect(requestOf(plan.start).files).toEqual({ 'a.yml': text });
  const { screen } = await runner.run('node1', 'docker stack deploy -c a.yml b', 200, 60);
  expect(screen).toContain('service web: undefined network "edge"');
});

it.each([
  ['    image: nginx\n    mem_limit: 1g\n', /^a\.yml:4: .*mem_limit/],
  ['    image: nginx\n    depends_on: { db: { condition: service_started } }\n', /^a\.yml:4: .*\n.*without conditions/],
  ['    image:\u00a0nginx\n', /^a\.yml:\d: .*\nLine 3 has a no-break space/],
  ['    build: .\n', /^a\.yml:2: .*no image specified\n.*does not build/],
])('refuses %j with its line', async (service, message) => {
  await expect(imported({ files: { 'a.yml': `services:\n  web:\n${service}` } })).rejects.toThrow(message);
});

it.each([
  [{ TAG: '1' }, 'is not the id of an assumption'],
  [{ 'variable:TAG': 'x'.repeat(1_000_001) }, 'is longer than 1000000 characters'],
  [{ 'variable:TAG': 'not a tag' }, /^a\.yml:3: invalid image reference/],
  [{ 'variable:COUNT': 'many' }, /^a\.yml:8: /],
  [{ 'variable:WEB_PORT': '70000' }, /^a\.yml:4: /],
  [{ 'external:network edge': 'bridge' }, 'has no value to choose'],
  [{ 'file:nginx.conf': '' }, /^a\.yml:13: /],
])('refuses the choice of case %#', async (choices, message) => {
  await expect(imported({ files: { 'a.yml': stack }, choices })).rejects.toThrow(message);
});

it('says that it shortened the name of the stack', async () => {
  const files = { 'customer-loyalty-platform-production/stack.yml': 'services: { web: { image: nginx } }' };
  const { plan } = await imported({ files });
  expect(plan.notes.join()).toContain('shortened to customer-loyalty-platform-prod');
});

it('does not count what a real swarm ignores too as a difference', async () => {
  const text = 'services:\n  web:\n    image: nginx\n    restart: always\n    container_name: web\n    expose: [80]\n';
  expect((await imported({ text, buildsCode: true })).plan.notes).toEqual([]);
  expect((await imported({ text })).plan.notes).toContain('Ignoring unsupported options: restart');
});

it('names the servers that the code needs and a new stack file lacks', async () => {
  const files = {
    'app.js': '',
    'package.json': '\ufeff{ "dependencies": { "express": "5", "redis": "5", "pg": "8" } }',
  };
  expect((await imported({ files, buildsCode: true })).plan.changes.join()).toMatch(/uses PostgreSQL, Redis, but/);
});
