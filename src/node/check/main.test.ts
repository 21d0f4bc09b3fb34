import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
// Compiled here, so that the first test does not spend its time on it.
import '../../worker/commands.ts';
import './check-stack.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmscope-check-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

let runs = 0;

/** The module runs the command when it is loaded, so each run loads it under another address. */
async function check(text: string, ...options: string[]) {
  const path = join(folder, 'shop.yml');
  writeFileSync(path, text);
  vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'check', path, '--nodes', '3+0', ...options]);
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const stderr = vi.spyOn(console, 'error').mockReturnValue();
  await import(/* @vite-ignore */ `./main.ts?${++runs}`);
  const status = process.exitCode;
  process.exitCode = undefined;
  return { status, stdout: stdout.mock.calls.join(''), stderr: stderr.mock.calls.join('') };
}

const web = 'services:\n  web:\n    image: nginx\n';
const pinned = `${web}    deploy: { placement: { constraints: [node.hostname == node2] } }\n`;

test.each([
  [0, 'text', web, /^shop: the tested parts showed no problem in \d+ failures\.\nNo request/],
  [1, 'json', pinned, /^\{\n {2}"format": 1,.*"passed": false,.*"line": 4\n.*\}\n$/s],
  [1, 'junit', pinned, /^<\?xml .*shop\.yml" line="4">\s*<failure .*<\/testsuites>\n$/s],
])('exits with %i, and prints only the report as %s', { timeout: 60_000 }, async (status, format, text, report) => {
  expect(await check(text, '--format', format)).toEqual({ status, stdout: expect.stringMatching(report), stderr: '' });
});

test.each([
  [`${web}    prots: [80]\n`, [], /shop\.yml:4: .*prots/],
  [`${web}    ports: @80\n`, [], /shop\.yml:4: yaml/],
  [web, ['--assume', 'variable:TAG=1'], /there is no assumption variable:TAG/],
  [web, ['--format', 'xml'], /--format must be/],
])('exits with 2 for %j %j', async (text, options, message) => {
  expect(await check(text, ...options)).toEqual({ status: 2, stdout: '', stderr: expect.stringMatching(message) });
});

test.each([
  [`${web}    prots: [80]\n`, [], /errors="1".*<error message="[^"]*shop\.yml:4: [^"]*prots/s],
  [web, ['--fast'], /<error message="[^"]*--fast/],
])('names the cause of status 2 in JUnit for %j %j', async (text, options, cause) => {
  const result = await check(text, '--format=junit', ...options);
  expect(result).toMatchObject({ status: 2, stdout: expect.stringMatching(cause) });
});
