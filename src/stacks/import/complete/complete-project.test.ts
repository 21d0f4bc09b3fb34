import { expect, test } from 'vitest';
import type { ImportRequest } from '../../../protocol/import.ts';
import { ownBuilds } from '../deploy/own-code.ts';
import { loadStack } from '../load-stack.ts';
import { readProject } from '../project.ts';
import { completeProject, withStackFile } from './complete-project.ts';

function completed(files: Record<string, string>, more: ImportRequest = {}) {
  const { request } = withStackFile({ name: 'shop', files, ...more });
  const { project, changes } = completeProject(readProject(request)!, request);
  const { stack } = loadStack(project, () => undefined, request);
  const builds = ownBuilds(project.files, stack, project.stackFiles[0]!);
  const built = builds.map(({ service, dockerfile, context }) => `${service}: ${dockerfile} in ${context}`);
  return { files: project.files, changes, services: stack.services, built };
}

const FROM = 'FROM node:26\nCOPY . .\n';
const SERVER = "require('http').createServer().listen(4000);\n";
const stack = (...services: string[]): string => `services:\n${services.map((line) => `  ${line}\n`).join('')}`;
const TWO = stack('one: { image: me/one, ports: ["80:3001"] }', 'two: { image: "me/two:2", ports: ["81:3002"] }');
const A_B = { 'stack.yml': TWO, 'a/Dockerfile': FROM, 'a/x.js': '', 'b/Dockerfile': FROM, 'b/x.js': '' };
const CROSSED = ['one: b/Dockerfile in b', 'two: a/Dockerfile in a'];

test.each([
  ['a README', { 'README.md': 'Run `docker build -t me/two:1 ./a`, then\r\n\r\n    docker build b --tag=me/one\r\n' }],
  [
    'cd and docker tag',
    { 'up.sh': 'cd a && docker build -q \\\n  -t x . && docker tag x $ME/two\ncd ../b\ndocker build -t "one" .' },
  ],
  [
    'scripts of npm',
    { 'package.json': '{"scripts":{\n"a": "docker build -t two a",\n"b": "docker build -t one b"\n}}' },
  ],
  ['a Compose file', { 'compose.dev.yml': stack('one: { build: b }', 'two: { build: { context: a } }') }],
  ['ports', { 'a/Dockerfile': `${FROM}EXPOSE 3002\n`, 'b/x.js': 'app.listen(3001)' }],
  ['package names', { 'a/package.json': '{"name":"two"}', 'b/package.json': '{"name":"@me/one-api"}' }],
  [
    'a workflow',
    {
      '.github/workflows/ci.yml': `jobs:\n  j:\n    steps:\n${['a, tags: me/two', 'b, tags: me/one']
        .map((settings) => `      - { uses: docker/build-push-action@v6, with: { context: ${settings} } }\n`)
        .join('')}`,
    },
  ],
])('Dockerfiles are matched by %s', (_, files) => {
  expect(completed({ ...A_B, ...files }).built).toEqual(CROSSED);
});

test.each([
  [
    'a README',
    'README.md',
    ['one', 'two'].map((part) => `docker build --build-arg PART=${part} --build-arg=KEY=k -t me/${part} a`).join('\n'),
  ],
  [
    'a Compose file',
    'compose.dev.yml',
    stack(
      'one: { build: { context: a, args: { PART: one, KEY: k } } }',
      'two: { build: { context: a, args: [PART=two, KEY=k] } }',
    ),
  ],
])('images from one Dockerfile get the arguments that tell them apart, from %s', (_, name, text) => {
  const { services } = completed({ ...A_B, [name]: text });
  expect([...services.values()].map(({ build }) => Object.fromEntries(build.args ?? []))).toEqual([
    { PART: 'one' },
    { PART: 'two' },
  ]);
});

test('without evidence nothing is matched, and a choice wins over any', () => {
  expect(completed(A_B).built).toEqual([]);
  const files = { ...A_B, 'README.md': 'docker build -t me/one a\ndocker build -t me/two b' };
  expect(completed(files, { dockerfiles: { one: 'b/Dockerfile', two: '' } }).built).toEqual([CROSSED[0]]);
  expect(() => completed(files, { dockerfiles: { one: 'c/Dockerfile' } })).toThrow('not among the Dockerfiles');
});

test('names match, a context is where the copied files are, and public software is never matched', () => {
  const { built } = completed({
    'deploy/stack.yml': stack('api: { image: me/shop-back-end }', 'ui: { image: me/x }', 'redis: { image: redis }'),
    'docker/backend.Dockerfile': 'FROM node:26\nCOPY server/app.js .\n',
    'server/app.js': SERVER,
    'frontend/Dockerfile.dev': FROM,
    'frontend/Dockerfile': FROM,
    'frontend/index.html': '',
    'redis/Dockerfile': FROM,
  });
  expect(built).toEqual(['api: docker/backend.Dockerfile in .', 'ui: frontend/Dockerfile in frontend']);
});

test.each([
  ['shop:2', '8080', '127.0.0.1:5000/shop:2'],
  ['shop', '5000', '127.0.0.1:5001/shop'],
  ['10.0.0.5:5000/shop', '8080', '127.0.0.1:5000/shop'],
  ['localhost:5000/shop', '8080', 'localhost:5000/shop'],
  ['ghcr.io/me/shop', '5000', 'ghcr.io/me/shop'],
])('the image %s, beside port %s, is named %s', (image, port, named) => {
  const text = stack(`web: { image: "${image}", ports: ["${port}:80"] }`, `worker: { image: "${image}" }`);
  const { services, changes } = completed({ 'stack.yml': text, Dockerfile: FROM });
  expect([...services.values()].map((service) => service.image)).toEqual([named, named]);
  expect(changes).toHaveLength(image === named ? 0 : 1);
});

test.each([
  [
    { 'package.json': '{"main":"index.js","scripts":{"dev":"nodemon src/a.js"}}', 'src/a.js': SERVER },
    '"node", "src/a.js"',
  ],
  [{ 'package.json': '{}', 'src/app.js': '', 'src/server.js': SERVER }, '"node", "src/server.js"'],
  [{ 'package.json': '{}', 'lib/http.js': SERVER }, '"node", "lib/http.js"'],
  [{ 'package.json': '{"scripts":{"build":"tsc","start":"node dist/a.js"}}', 'a.ts': SERVER }, 'RUN npm run build'],
])('a program without a Dockerfile gets one: %#', (files, line) => {
  expect(completed(files).files.get('Dockerfile')).toContain(line);
  expect(completed(files).services.get('app')!.ports).toMatchObject([{ target: 4000 }]);
});

test('a folder of several programs gets a service for each', () => {
  const files = { 'api/package.json': '{}', 'api/app.js': SERVER, 'site/Dockerfile': 'FROM nginx\n', 'site/a': '' };
  expect(completed(files).built).toEqual(['api: api/Dockerfile in api', 'site: site/Dockerfile in site']);
});

const COMPOSE = `version: "2.4"
name: shop
services:
  web:
    image: nginx # stays
    platform: linux/amd64
    mem_limit: 64m
    cpus: 0.5
    env_file: [{ path: a.env, required: false }]
    environment:
      DEBUG: true
    depends_on:
      db:
        condition: service_healthy
  db:
    image: redis
`;

test.each([COMPOSE, `\ufeff${COMPOSE.replaceAll('\n', '\r\n')}`])(
  'what only Compose knows is rewritten: %#',
  (text) => {
    const { files, changes, services } = completed({ 'compose.yml': text });
    expect(changes).toEqual([
      'docker stack deploy refuses your compose.yml. Rewritten here: depends_on, env_file, mem_limit, cpus, DEBUG. Removed here: name, platform, version.',
    ]);
    expect(services.get('web')).toMatchObject({
      depends_on: ['db'],
      deploy: { resources: { limits: { cpus: '0.5', memory: 64 * 2 ** 20 } } },
    });
    expect(files.get('compose.yml')).toContain('# stays');
  },
);

test('a valid file stays as it is, and a key that Compose does not know either is refused', () => {
  const text = `version: "3.8"\n${stack('web: { image: nginx, restart: always, deploy: { replicas: "${N:-2}" } }')}`;
  expect(completed({ 'stack.yml': text })).toMatchObject({ changes: [], files: new Map([['stack.yml', text]]) });
  expect(() => completed({ 'stack.yml': stack('web: { image: nginx, prots: [] }') })).toThrow('prots is not allowed');
});

test('include and extends are written out, with their paths', () => {
  const { built, services } = completed(
    {
      'compose.yml': `include: [api/compose.yml]\n${stack('a: { image: nginx, environment: [A=1] }', 'b: { extends: a, environment: { B: x } }')}`,
      'api/compose.yml': stack('api: { build: . }'),
      'api/Dockerfile': FROM,
    },
    { stackFiles: ['compose.yml'] },
  );
  expect(built).toEqual(['api: api/Dockerfile in api']);
  expect(Object.fromEntries(services.get('b')!.environment!)).toEqual({ A: '1', B: 'x' });
});
