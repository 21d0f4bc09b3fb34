import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readArguments } from './arguments.ts';
import { checkStack } from './check-stack.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmscope-check-'));
afterAll(() => rmSync(folder, { recursive: true }));

function check(text, ...options) {
  const path = join(folder, 'shop.yml');
  writeFileSync(path, text);
  return checkStack(readArguments([path, '--nodes', '1+1', ...options]), {});
}

test('reads .env, keeps its values out of the report, and names the line to change', { timeout: 60_000 }, async () => {
  writeFileSync(join(folder, '.env'), 'DATA=very-private-name\n');
  const report = await check('services:\n  db:\n    image: redis:7\n    volumes: ["/srv/$DATA:/data"]\n');
  const failure = report.experiments.flatMap(({ failures }) => failures).find(({ is }) => is === 'data-lost');
  expect(failure.place).toEqual({ file: expect.stringMatching(/shop\.yml$/), line: 4 });
  expect(JSON.stringify(report)).not.toContain('very-private-name');
});

test('names the line of input that it cannot read', async () => {
  await expect(check('services:\n  web:\n    image: nginx\n    prots: [80]\n')).rejects.toThrow(/shop\.yml:4: /);
});

test('refuses an assumption that is not made', async () => {
  await expect(check('services:\n  web:\n    image: nginx\n', '--assume', 'variable:TAG=1')).rejects.toThrow(
    'there is no assumption variable:TAG',
  );
});

test.each([['--nodes', '3'], ['--format', 'xml'], ['--seed', 'x'], ['--fast']])('refuses %s', (...option) => {
  expect(() => readArguments(['a.yml', ...option])).toThrow(option[0]);
});
