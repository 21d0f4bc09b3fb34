// @module-tag slow
/** The package as another project sees it, with one line of HTML in place of the built page. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../testing/free-ports.ts';
import { bundleForNode } from './bundle-for-node.mjs';
import { root } from './ensure.mjs';

const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const project = mkdtempSync(join(tmpdir(), 'swarmscope-package-'));
const installed = join(project, 'node_modules', 'swarmscope');
const command = join(installed, manifest.bin.swarmscope);
const blocker = createServer((socket) => socket.destroy());
const busyPort = () => String((blocker.address() as AddressInfo).port);

const node = (args: string[], env = {}) =>
  spawnSync(process.execPath, args, {
    cwd: project,
    encoding: 'utf8',
    timeout: 100_000,
    env: { ...process.env, ...env },
  });

const bundledSources = () =>
  readdirSync(join(installed, 'dist-command'))
    .filter((file) => file.endsWith('.map'))
    .flatMap((file) => JSON.parse(readFileSync(join(installed, 'dist-command', file), 'utf8')).sources);

beforeAll(async () => {
  await bundleForNode(join(installed, 'dist-command'));
  copyFileSync(join(root, 'package.json'), join(installed, 'package.json'));
  mkdirSync(join(installed, 'dist', 'de'), { recursive: true });
  writeFileSync(join(installed, 'dist', 'index.html'), 'English');
  writeFileSync(join(installed, 'dist', 'de', 'index.html'), 'Deutsch');
  await once(blocker.listen(0, '127.0.0.1'), 'listening');
});

afterAll(() => {
  blocker.close();
  rmSync(project, { recursive: true });
});

test('without a command it serves the page and prints its address', async () => {
  const child = spawn(process.execPath, [command, '--port', '0']);
  onTestFinished(() => void child.kill());
  const address = /http:\S+/.exec(String(await once(child.stdout, 'data')))?.[0];
  const get = async (path: string) => (await fetch(`${address}${path}`)).text();
  expect([await get(''), await get('de/'), await get('de')]).toEqual(['English', 'Deutsch', 'Deutsch']);
  expect((await fetch(address!)).headers.get('Cache-Control')).toBe('no-cache');
  expect(await get('..%2fpackage.json')).toBe('404 Not Found');
});

test.each(['', 'check', 'grade', 'serve', 'watch'])('swarmscope %s answers --help and --version', (name) => {
  // Even if these options broke, `watch` must not reach the machine's own daemon.
  const args = name === 'watch' ? [name, '--docker', `tcp://127.0.0.1:${busyPort()}`] : [name].filter(Boolean);
  const usage = expect.stringContaining(`usage: swarmscope ${name}`);
  expect(node([command, ...args, '--help'])).toMatchObject({ status: 0, stdout: usage });
  expect(node([command, ...args, '--version'])).toMatchObject({ status: 0, stdout: `${manifest.version}\n` });
});

test('check exits with 2 for a file that Docker refuses, and names the line', () => {
  writeFileSync(join(project, 'typo.yml'), 'services:\n  web:\n    image: nginx\n    replica: 2\n');
  const stderr = expect.stringMatching(/^typo\.yml:4: /);
  expect(node([command, 'check', 'typo.yml'])).toMatchObject({ status: 2, stdout: '', stderr });
});

test('grade prints CSV, lists what it rejects, and finds the lessons of the course in the package', () => {
  cpSync(join(root, 'src/testing/testdata/saved-results/results'), join(project, 'class'), { recursive: true });
  writeFileSync(join(project, 'class', 'notes.txt'), 'Room 4');
  writeFileSync(join(project, 'class', '.DS_Store'), '');
  const settings = 'assignment: sample-homework\ntitle: Homework\nlessons: [incident-18-easy, test-why]';
  writeFileSync(join(project, 'homework.md'), `---\n${settings}\n---\n`);
  const { status, stdout, stderr } = node([command, 'grade', 'homework.md', 'class', '--csv']);
  expect({ status, stderr }).toEqual({ status: 0, stderr: 'notes.txt: This is not a result file.\n' });
  expect(stdout).toMatch(/^\uFEFFName,Score \(%\),.*\r\nStudent 01,33,4,12,.*\r\nStudent 02,/);
  expect(node([command, 'grade', 'homework.md', 'nowhere'])).toMatchObject({
    status: 2,
    stderr: 'nowhere: There is no such file or folder.\n',
  });
});

test('an unknown command is refused', () => {
  expect(node([command, 'sevre'])).toMatchObject({ status: 2, stderr: expect.stringContaining('argument: sevre') });
});

test.each([
  ['swarmscope', [], '--port'],
  ['serve', ['serve', '--nodes', '1'], '--base-port'],
])('%s says in one line that its port is busy', (name, args, option) => {
  expect(node([command, ...args, option, busyPort()])).toMatchObject({
    status: 1,
    stdout: '',
    stderr: `${name}: port ${busyPort()} is already in use; choose another with ${option}\n`,
  });
});

test.each([
  ['watch', () => ['--docker', `tcp://127.0.0.1:${busyPort()}`, '--port']],
  ['serve', () => ['--nodes', '1', '--base-port']],
])('%s does not print a token that it was given', async (name, options) => {
  const port = await freePorts(2);
  const child = spawn(process.execPath, [command, name, '--token', 'my-secret', ...options(), String(port)]);
  onTestFinished(() => void child.kill());
  let printed = '';
  for await (const part of child.stdout) {
    printed += part;
    if (printed.endsWith('.\n\n')) break;
  }
  expect(printed).toContain(`the page: http://127.0.0.1:${port}/`);
  expect(printed).not.toContain('my-secret');
});

test('the example is shipped, is shown in the manual, and passes as a test', () => {
  expect(manifest.files).toContain('examples');
  cpSync(join(root, 'examples'), join(installed, 'examples'), { recursive: true });
  const page = readFileSync(join(root, 'docs', 'scripting.md'), 'utf8');
  for (const name of ['shop.yml', 'shop.test.mjs'])
    expect(page).toContain(readFileSync(join(root, 'examples', name), 'utf8'));
  expect(node(['--test-reporter=tap', join(installed, 'examples', 'shop.test.mjs')])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('# pass 1'),
  });
});

test('the notices have the licence of every package in the commands', () => {
  const folder = join(installed, 'dist-command');
  const sources = bundledSources();
  const names = new Set(sources.flatMap((source) => /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(source)?.[1] ?? []));
  const notices = readFileSync(join(folder, 'third-party-notices.txt'), 'utf8');
  expect(names).toContain('hono');
  expect([...names].filter((name) => !notices.includes(`=\n${name} `))).toEqual([]);
});

test('the commands and the library share one copy of each module', () => {
  const sources = bundledSources();
  expect(sources).toContain('../src/engine/cluster.ts');
  expect(sources.length).toBe(new Set(sources).size);
});

test('every file that the README links to is packed', () => {
  const links = [...readFileSync(join(root, 'README.md'), 'utf8').matchAll(/]\((?!https?:|#)([^/)#]+)/g)];
  expect(links.length).toBeGreaterThan(0);
  expect(links.map(([, first]) => first).filter((name) => ![...manifest.files, 'LICENSE'].includes(name))).toEqual([]);
});

test('a stack trace names the source files, and the maps hold no path of the build', () => {
  writeFileSync(join(project, 'fails.mjs'), "await (await import('swarmscope')).createSwarm({ sead: 1 });");
  expect(node(['--enable-source-maps', 'fails.mjs']).stderr).toMatch(/swarmscope.src.scripting.options\.ts:\d+/);
  expect(bundledSources().filter((source) => !/^\.\.\/(src\/|node_modules\/|package\.json$)/.test(source))).toEqual([]);
});

test('the library has types', () => {
  const refused = [
    "fault('meteor', 'node1')",
    "fault('power-off')",
    "fault('power-off', 'node1', 'node2')",
    "fault('link-cut', 'node1')",
    "fault('clock-rate', 'node1', 'fast')",
    "fault('port-close', 'node1', 80, 'sctp')",
    "fault('link-quality', 'node1', 'node2', {})",
    "fault('link-quality', 'node1', 'node2', { loss: 0.1, delay: 5 })",
    "fault('partition')",
    "run('node1', 'true', { timeOut: 1 })",
    "waitFor('converged', { timeout: 1 })",
    'waitFor(({ servces }) => servces)',
    "deploy('stack.yml', { nodes: 3 })",
  ];
  const lines = [
    "import { createSwarm, type Deployment, type FailureReport, type RunResult } from 'swarmscope';",
    "const swarm = await createSwarm({ start: '3+2', seed: 1 });",
    '// @ts-expect-error',
    "await createSwarm({ start: { name: 'no hosts' } });",
    'export const running: number | undefined = (await swarm.snapshot()).services[0]?.running;',
    "export const stack: Deployment = await swarm.deploy(['a.yml', 'b.yml'], { env: { TAG: '2' } });",
    'export const report: FailureReport = await swarm.failureTest();',
    "export const ran: RunResult = await swarm.run('node1', 'true', { timeout: 1 });",
    'await swarm.waitFor(async ({ services }) => services.length > 0, { within: 5 });',
    "await swarm.fault('port-close', 'node1', 80, 'UDP');",
    "await swarm.fault('link-quality', 'node1', 'node2', { delayMs: 5, loss: 0.1 });",
    ...refused.map((call) => `// @ts-expect-error\nawait swarm.${call};`),
  ];
  writeFileSync(join(project, 'typed.mts'), lines.join('\n'));
  const tsc = join(root, 'node_modules/@typescript/native/bin/tsc');
  const options = ['--ignoreConfig', '--noEmit', '--strict', '--module', 'nodenext', '--lib', 'es2024'];
  expect(node([tsc, ...options, 'typed.mts'])).toMatchObject({ status: 0, stdout: '' });
});

test('`prepare` builds only when the package is installed for another project', () => {
  const tooling = join(project, 'clone', 'src', 'tooling');
  mkdirSync(tooling, { recursive: true });
  for (const name of ['prepare.mjs', 'ensure.mjs', 'node-version.mjs'])
    copyFileSync(join(import.meta.dirname, name), join(tooling, name));
  writeFileSync(join(tooling, 'pack.mjs'), "console.log('built');");
  const prepareFor = (prefix: string) => node([join(tooling, 'prepare.mjs')], { npm_config_local_prefix: prefix });
  expect(prepareFor(join(project, 'clone'))).toMatchObject({ status: 0, stdout: '' });
  expect(prepareFor(project)).toMatchObject({ status: 0, stdout: 'built\n' });
});

test('no npm script sets a variable or uses other syntax of a POSIX shell', () => {
  expect(Object.values<string>(manifest.scripts).filter((script) => /\b[A-Z_]+=|[$';`]/.test(script))).toEqual([]);
});
