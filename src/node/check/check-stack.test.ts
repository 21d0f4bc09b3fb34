// @module-tag slow
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { applyPatch } from 'diff';
import { afterAll, expect, test } from 'vitest';
import { formatReport } from '../../stacks/report/report-formats.ts';
import { openStack } from '../../testing/fixtures/tested-stack.ts';
import verdicts from '../../testing/testdata/verdicts.json' with { type: 'json' };
import { InputError } from '../library/read-stack-files.ts';
import { readArguments } from './arguments.ts';
import { checkStack } from './check-stack.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmscope-check-'));
afterAll(() => rmSync(folder, { recursive: true }));

function check(text, ...options) {
  const path = join(folder, 'shop.yml');
  writeFileSync(path, text);
  return checkStack(readArguments([path, '--nodes', '1+1', ...options]), {});
}

test('reads .env, keeps its values out of the report, and names the line to change', async () => {
  writeFileSync(join(folder, '.env'), 'DATA=very-private-name\n');
  const report = await check('services:\n  db:\n    image: redis:7\n    volumes: ["/srv/$DATA:/data"]\n');
  const failure = report.experiments.flatMap(({ failures }) => failures).find(({ is }) => is === 'data-lost');
  expect(failure.place).toEqual({ file: expect.stringMatching(/shop\.yml$/), line: 4 });
  expect(JSON.stringify(report)).not.toContain('very-private-name');
});

test('the report masks the comment on a changed line, and --patch writes the exact diff', async () => {
  const stack = `services:
  web:
    image: nginx
    ports: ["80:80"]
    environment: [A=very-private-value]
    deploy:
      restart_policy:
        condition: none # very-private-comment
`;
  const patch = join(folder, 'fix.diff');
  const report = formatReport(await check(stack, '--patch', patch), 'text');
  expect(report).toContain('condition: none # ***');
  expect(report).not.toContain('very-private');
  const diff = readFileSync(patch, 'utf8');
  expect(diff).toMatch(/^--- .*shop\.yml\n.*- {8}condition: none # very-private-comment/s);
  expect(applyPatch(stack, diff)).not.toContain('condition: none');
});

test('tells of each supply for pasted text once', async () => {
  const path = join(folder, 'answer.md');
  const web = '{ image: "nginx:$TAG", env_file: web.env, secrets: [token], networks: [edge] }';
  const externals = '  secrets: { token: { external: true } }\n  networks: { edge: { external: true } }\n';
  writeFileSync(path, `Try this:\n\n  services:\n    web: ${web}\n${externals}`);
  const { assumptions } = await checkStack(readArguments([path]), {});
  for (const name of ['TAG', 'web.env', 'token', 'edge'])
    expect(assumptions.filter((text) => text.includes(name))).toHaveLength(1);
});

test.each([['--nodes', '3'], ['--format', 'xml'], ['--seed', 'x'], ['--fail-on', 'x'], ['--fast']])(
  'refuses %s',
  (...option) => {
    expect(() => readArguments(['a.yml', ...option])).toThrow(option[0]);
  },
);

test('takes a stack without tasks for bad input', async () => {
  await expect(check('services:\n  a: { image: nginx, deploy: { replicas: 0 } }\n')).rejects.toThrow(InputError);
});

test('says which version an acceptance needs', async () => {
  await expect(check('version: "3.3"\nservices:\n  a: { image: nginx, x-swarmscope: {} }\n')).rejects.toThrow('3.7');
});

test('overrides nothing in a file that Docker refuses', async () => {
  await expect(check('services:\n  web: { image: nginx, networks: [edge] }\n')).rejects.toThrow('undefined network');
});

test.each([400, 33_000])('masks a token of %i characters in a log line', async (length) => {
  writeFileSync(join(folder, '.env'), `TOKEN=${'PRIVATE'.padEnd(length, 'x7')}\n`);
  const report = await check('services:\n  a: { image: alpine, command: [sh, -c, "echo bad $TOKEN; exit 1"] }\n');
  expect(report.experiments[0].failures[0].cause).toContain('“bad ${TOKEN}”');
});

const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');
const invalid = 'services:\n  web:\n    prots: 80\n';

test.each([
  ['shop.yml: larger than 500 kB', invalid + '#'.repeat(600_000), ''],
  ['.env: larger than 500 kB', invalid, '#'.repeat(600_000)],
  ['more than 200 services', invalid + lines(200, (i) => `  s${i}: {}`), ''],
  ['more than 1000 variables', invalid + lines(1001, (i) => `x-${i}: $V${i}`), ''],
  ['.env has more than 5000 variables', invalid, lines(5001, (i) => `V${i}=1`)],
  ['expand to more than', invalid, `V0=ab\n${lines(23, (i) => `V${i + 1}=$V${i}$V${i}`)}`],
  ['expand to more than', invalid + lines(600, (i) => `x-${i}: $V`), `V=${'a'.repeat(20_000)}`],
])('refuses with "%s"', async (message, text, dotEnv) => {
  writeFileSync(join(folder, '.env'), dotEnv);
  await expect(check(text)).rejects.toThrow(message);
});

test.each(['    env_file: big\n', 'secrets: { a: { file: big } }\n', 'configs: { a: { file: big } }\n'])(
  'refuses an oversized file in %s',
  async (lines) => {
    writeFileSync(join(folder, '.env'), '');
    writeFileSync(join(folder, 'big'), '#'.repeat(1_100_000));
    await expect(check(invalid + lines)).rejects.toThrow('big: larger than');
  },
);

test.each(verdicts)('gives the right verdict on $id', async ({ stack, args, exit, expect: wanted, reject }) => {
  const report = await check(stack, '--nodes', '3+2', ...args);
  const text = formatReport(report, 'text');
  expect(report.passed, text).toBe(exit === 0);
  if (wanted) expect(text).toMatch(new RegExp(wanted));
  if (reject) expect(text).not.toMatch(new RegExp(reject));
});

test.each([
  ['passes', 'pg-twins'],
  ['survives', 'postgres-latest-old-folder'],
])("a lesson's goal `failureTest: %s` fails %s, as the page's test does", async (failureTest, id) => {
  const { stack } = verdicts.find((one) => one.id === id);
  const { port } = await openStack(stack.replace(/.*(x-swarmscope|accept).*\n/g, ''));
  const { verdict } = await port.call({ call: 'try', check: { failureTest } });
  const { report } = await port.call({ call: 'failure-test' });
  expect(verdict).toEqual({ holds: false, saw: expect.stringContaining(report.lead) });
});

test('a folder is judged without its override file, as docker stack deploy runs it', async () => {
  const project = mkdtempSync(join(folder, 'project-'));
  writeFileSync(join(project, 'docker-compose.yml'), 'services:\n  web: { image: "nginx:1.26", command: "false" }\n');
  writeFileSync(join(project, 'docker-compose.override.yml'), 'services:\n  web: { command: sleep infinity }\n');
  const report = await checkStack(readArguments([project, '--nodes', '1+0', '--fail-on', 'error']), {});
  expect(report.passed).toBe(false);
  expect(formatReport(report, 'text', false)).toContain('docker-compose.override.yml is left out');
});
