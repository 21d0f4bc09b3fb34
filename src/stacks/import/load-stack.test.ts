import { describe, expect, it } from 'vitest';
import type { ImportRequest } from '../../protocol/import.ts';
import { PASSWORD } from './guess-by-name.ts';
import { loadStack } from './load-stack.ts';
import { readProject } from './project.ts';

/** The assumed variables and files by name, and the variables that are exported. */
function load(request: ImportRequest) {
  const { variables, suppliedFiles } = loadStack(readProject(request)!, () => undefined, request);
  const assumed = [...variables.assumptions, ...suppliedFiles].map(({ name, value }) => [name, value]);
  return { assumed: Object.fromEntries(assumed), exported: Object.fromEntries(variables.values) };
}

const stack = (service: string, rest = ''): string =>
  `services:\n  db: { image: "postgres:16", ports: ["80:5432"] }\n  app:\n    ${service.includes('image:') ? '' : 'image: acme/app\n    '}${service}\n${rest}`;

describe('a variable', () => {
  it.each([
    ['image: $REGISTRY/app:$TAG', { REGISTRY: 'example', TAG: 'latest' }],
    ['image: $REDIS_IMAGE', { REDIS_IMAGE: 'redis' }],
    ['image: app${SUFFIX}', { SUFFIX: '' }],
    ['ports: ["$A:80", "$B:80"]', { A: '81', B: '82' }],
    [
      'volumes: ["$DATA:/data:$MODE", "$SOCK:/var/run/docker.sock"]',
      { DATA: '/srv/data', MODE: 'rw', SOCK: '/var/run/docker.sock' },
    ],
    ['deploy: { replicas: $N, resources: { limits: { memory: "${M}M" } } }', { N: '1', M: '1024' }],
    ['deploy: { placement: { constraints: [node.role == $R, node.labels.a == $L] } }', { R: 'manager', L: 'true' }],
    [
      'environment: ["URL=postgres://$U:$P@$DB_HOST:$DB_PORT/x"]',
      { U: 'app', P: PASSWORD, DB_HOST: 'db', DB_PORT: '5432' },
    ],
    ['environment: [DATABASE_URL=$DSN]', { DSN: `postgres://app:${PASSWORD}@db:5432/app` }],
    ['environment: ["A=$FREE", "B=${NEEDED:?}", "C=${SET:-1}", PASSED_ON]', { FREE: '', NEEDED: 'needed' }],
    ['environment: [POSTGRES_PASSWORD]', { POSTGRES_PASSWORD: PASSWORD }],
    ['labels: ["traefik.http.routers.a.rule=Host(`$SHOP_DOMAIN`)"]', { SHOP_DOMAIN: 'shop.example.com' }],
  ])('is guessed in %s', (service, values) => {
    expect(load({ text: stack(service) }).assumed).toEqual(values);
  });

  it('takes the first of the choice, .env, the default, .env.example and a guess', () => {
    const files = {
      's.yml': stack('command: ${A:-default} ${B:-default} ${C:-default} $D $E_USER'),
      '.env': 'A=env\nB=env\n',
      '.env.example': 'A=example\nB=example\nC=example\nD=example\n',
    };
    expect(load({ files, choices: { 'variable:A': 'choice' } })).toEqual({
      assumed: { A: 'choice', D: 'example', E_USER: 'app' },
      exported: { A: 'choice', B: 'env', D: 'example', E_USER: 'app' },
    });
  });

  it.each(['PORT=<your port>\n', 'PORT="unclosed\n', 'PORT=\n'])('is guessed if the example is %j', (example) => {
    const files = { 's.yml': stack('ports: ["$PORT:90"]'), '.env.example': example };
    expect(load({ files }).assumed).toEqual({ PORT: '90' });
  });
});

describe('a missing file', () => {
  it.each([
    ['secrets: [f]', 'secrets', PASSWORD],
    ['secrets: [f]\n    environment: [DB_USER_FILE=/run/secrets/f]', 'secrets', 'app'],
    ['configs: [f]', 'configs', '# placeholder\n'],
    ['configs: [{ source: f, target: /a.json }]', 'configs', '{}\n'],
    ['configs: [{ source: f, target: /etc/nginx/nginx.conf }]', 'configs', expect.stringContaining('listen 80;')],
    ['image: mysql\n    env_file: f', 'x-unused', `# placeholder\nMYSQL_ROOT_PASSWORD=${PASSWORD}\n`],
  ])('gets a placeholder for %j', (service, section, content) => {
    expect(load({ text: stack(service, `${section}: { f: { file: f } }`) }).assumed).toEqual({ f: content });
  });

  it('takes the choice, or else its example', () => {
    const files = { 's.yml': stack('env_file: [a, b, c]'), 'a.example': 'A=1', 'b.sample': 'B=1', c: 'C=1' };
    expect(load({ files, choices: { 'file:a': 'A=2' } }).assumed).toEqual({ a: 'A=2', b: 'B=1' });
  });
});

it('reads files with a byte order mark and the line ends of Windows', () => {
  const texts = {
    's.yml': stack('command: $A $B\n    env_file: e'),
    '.env': 'A=1\n',
    '.env.example': 'B=2\n',
    e: 'C=3\n',
  };
  const saved = Object.entries(texts).map(([path, text]) => [path, `\ufeff${text.replaceAll('\n', '\r\n')}`]);
  const files = Object.fromEntries(saved);
  expect(load({ files }).exported).toEqual({ A: '1', B: '2' });
  expect(load({ text: files['s.yml'].replace('$A $B', '$A_USER') }).exported).toEqual({ A_USER: 'app' });
});

it('keeps a dollar sign in .env that starts no name', () => {
  const files = { 's.yml': stack('command: $A'), '.env': 'A=$2$05 $(id) $\n' };
  expect(load({ files }).exported).toEqual({ A: '$2$05 $(id) $' });
});

const many = (count: number, length: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`f${at}`, '#'.repeat(length)]));

it.each([
  ['more than 2000 files', many(2000, 0)],
  ['longer than 10000000 characters in all', many(10, 1_000_000)],
  ['f0 is longer than 1000000 characters', many(1, 1_000_001)],
  ['s.yml is longer than 500000 characters', { 's.yml': `${stack('tty: true')}${'#'.repeat(500_000)}` }],
  ['"s.yml/a" is already taken', { 's.yml/a': '' }],
  ['.env:2: The variables cannot be read', { '.env': 'A=1\nB="\n' }],
])('refuses with "%s"', (message, files) => {
  expect(() => load({ files: { 's.yml': stack('tty: true'), ...files } })).toThrow(message);
});

it.each(['\n', '\r\n', '\r'])('reads a .env whose lines end in %j', (end) => {
  const files = { 'stack.yml': stack('environment: [A=$A, B=$B]'), '.env': ['# Both', 'A=1', 'B=2', ''].join(end) };
  expect(load({ files })).toEqual({ assumed: {}, exported: { A: '1', B: '2' } });
});
