import { expect, test } from 'vitest';
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import { PRIVATE_PROJECT } from '../../testing/fixtures/private-project.ts';
import { requestOf } from '../docker-output/request-of.ts';
import { readProject } from './project.ts';
import { scenarioForStack } from './scenario-for-stack.ts';

const plan = (request: ImportRequest) => scenarioForStack(scenarioOfSize(1, 0), readProject(request)!, request, false);
const drop = (files: Record<string, string>) => plan({ files, onlyUsed: true });
const web = (rest: string): string => `services:\n  web:\n    image: nginx\n    ${rest}\n`;
const empty = (paths: string): Record<string, string> => Object.fromEntries(paths.split(' ').map((path) => [path, '']));
const kept = (files: Record<string, string>): string => drop(files).start.imported!.ownFiles.toSorted().join(' ');

test('keeps nothing that the stack does not use, and says what it left out', () => {
  const { start, leftOut } = drop(PRIVATE_PROJECT);
  expect(JSON.stringify(start).match(/UNUSED.\w+/g)).toBeNull();
  expect(start.files!['secrets/token.txt']).toBe('PRIVATE-token\n');
  expect(leftOut).toMatchObject({
    ignored: ['debug.log'],
    credentials: ['tls/site.key', 'deploy/github', 'terraform.tfvars', '.env.production'],
    placeholders: ['tls/site.key'],
    variables: ['RETIRED'],
  });
});

test.each([
  ['volumes: ["/:/host:ro"]', 's.yml'],
  ['volumes: ["./a:/a"]', 'a/x s.yml'],
  ['volumes: ["./a/id_rsa:/key"]', 'a/id_rsa s.yml'],
  ['volumes: [{ type: bind, source: $PWD/ab, target: /a }]', 'ab/x s.yml'],
  ['env_file: b.env', 'b.env.example s.yml'],
])('with %s, keeps %s', (setting, files) => {
  expect(kept({ 's.yml': web(setting), ...empty('a/x a/id_rsa a/.aws/config ab/x'), 'b.env.example': 'A=1' })).toBe(
    files,
  );
});

test("leaves out what a build's .dockerignore names, unless it is the Dockerfile or mounted", () => {
  const files = {
    's.yml': web('build: app\n    volumes: ["./app/docs:/docs"]'),
    'app/.dockerignore': '*\n!*.js\n',
    'app/Dockerfile': 'FROM node:26\nCOPY . .\nCMD ["node", "app.js"]\n',
    ...empty('app/app.js app/customers.csv app/docs/a'),
  };
  const { start, leftOut } = plan({ files, onlyUsed: true, buildsCode: true });
  expect(leftOut.ignored).toEqual(['app/customers.csv']);
  expect(start.imported.ownFiles.toSorted().join(' ')).toBe(
    'app/.dockerignore app/Dockerfile app/app.js app/docs/a s.yml',
  );
});

test('follows nested and negated rules of .gitignore', () => {
  const files = {
    's.yml': web('volumes: ["./[a]:/a"]'),
    '.gitignore': '\ufeff*.log\r\nout/\r\ntmp/\r\n',
    '[a]/.gitignore': '# a\n!keep.log\n/top\n!out/\n!tmp/x\n',
    ...empty('[a]/x.log [a]/b/keep.log [a]/top [a]/b/top [a]/out/x [a]/tmp/x'),
  };
  expect(kept(files)).toBe('[a]/.gitignore [a]/b/keep.log [a]/b/top [a]/out/x s.yml');
});

test('a repeated import keeps its paths and edits, and takes what it needs now from what was left out', () => {
  const { start, leftOut } = drop({
    'deploy/s.yml': web('env_file: $STAGE.env\n    hostname: $A'),
    'deploy/.env': 'A=a\nB=b\nC=UNUSED\n',
    'deploy/live.env': 'X=1\n',
    'README.md': 'UNUSED',
  });
  expect(plan(requestOf(start)).start.files).toEqual(start.files);
  const files = { 'deploy/s.yml': web('env_file: $STAGE.env\n    hostname: $B'), 'deploy/.env': '# mine\nA=z\n' };
  const again = plan({ ...requestOf(start), files, spareFiles: leftOut!.texts, choices: { 'variable:STAGE': 'live' } });
  expect(again.start.files).toMatchObject({ 'deploy/live.env': 'X=1\n', 'deploy/.env': 'B=b\n# mine\nA=z\n' });
  expect(JSON.stringify(again.start)).not.toContain('UNUSED');
});

test("a program's files stay, unless it asks otherwise", () => {
  expect(plan({ files: PRIVATE_PROJECT }).start.files).toMatchObject(PRIVATE_PROJECT);
});

test.each([
  ['command: [redis-server, --requirepass, Dachs-31]', {}],
  ['environment: [REDIS_ARGS=--requirepass=Dachs-31]', {}],
  ['volumes: ["./redis.conf:/redis.conf"]', { 'redis.conf': 'requirepass Dachs-31\n' }],
])('the .env of a program keeps a password that the stack has in %s, and no other', (setting, more) => {
  const files = {
    's.yml': `${web('build: app')}  cache:\n    image: redis\n    ${setting}\n`,
    'app/Dockerfile': 'FROM node:26\nCOPY . .\nCMD ["node", "app.js"]\n',
    'app/app.js': 'const { URL, API_TOKEN } = process.env;',
    'app/.env': 'URL=redis://:Dachs-31@cache\nAPI_TOKEN=Dachs\n',
    ...more,
  };
  const { start } = plan({ files, onlyUsed: true, buildsCode: true });
  expect(start.files['app/.env']).toMatch(/:Dachs-31@cache.*API_TOKEN=.?placeholder/s);
});
