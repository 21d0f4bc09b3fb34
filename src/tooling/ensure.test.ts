// @module-tag slow
/** When the packages are installed again: with the real npm, in a project whose packages are local files. */
import { execSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';

const top = mkdtempSync(join(tmpdir(), 'swarmscope ensure-'));
const template = join(top, 'template');
let cwd = template;
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
  npm_config_cache: join(top, 'cache'),
  npm_config_offline: 'true',
  npm_config_audit: 'false',
  npm_config_update_notifier: 'false',
};
const npm = (args) => execSync(`npm ${args}`, { cwd, env, stdio: 'pipe' });

function writeManifest(folder, manifest) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ version: '1.0.0', ...manifest }));
}

function installs() {
  const { status, stderr } = spawnSync(process.execPath, ['src/tooling/ensure.mjs'], { cwd, env, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  return stderr.includes('Installing packages');
}

beforeAll(() => {
  writeManifest(join(cwd, 'a'), { name: 'tool' });
  writeManifest(join(cwd, 'b'), { name: 'tool', version: '2.0.0' });
  writeManifest(join(cwd, 'c'), { name: 'native', os: [process.platform], cpu: [process.arch] });
  writeManifest(join(cwd, 'd'), { name: 'foreign', os: ['aix'], cpu: [process.arch] });
  writeManifest(cwd, {
    name: 'project',
    devDependencies: { tool: 'file:tool-1.0.0.tgz' },
    optionalDependencies: { native: 'file:native-1.0.0.tgz', foreign: 'file:foreign-1.0.0.tgz' },
  });
  for (const file of ['src/tooling/ensure.mjs', 'src/tooling/node-version.mjs']) cpSync(file, join(cwd, file));
  npm('pack ./a ./b ./c ./d');
  npm('install');
});

beforeEach(() => {
  cwd = mkdtempSync(join(top, 'copy-'));
  cpSync(template, cwd, { recursive: true });
});

afterAll(() => rmSync(top, { recursive: true }));

test.each(['ci --ignore-scripts', 'install -D ./tool-2.0.0.tgz'])('nothing is installed after npm %s', (args) => {
  npm(args);
  expect(installs()).toBe(false);
});

test.each([
  'ci --omit=dev',
  'install --omit=dev',
  'ci --omit=optional',
  'install --package-lock-only -D ./tool-2.0.0.tgz',
])('the packages are installed once after npm %s', (args) => {
  installs();
  npm(args);
  expect([installs(), installs()]).toEqual([true, false]);
});

test('the packages are installed once after the lock file has lost one', () => {
  npm('install -D other@file:tool-2.0.0.tgz');
  for (const file of ['package.json', 'package-lock.json']) cpSync(join(template, file), join(cwd, file));
  expect([installs(), installs()]).toEqual([true, false]);
});

test('the packages are installed once in a fresh clone', () => {
  rmSync(join(cwd, 'node_modules'), { recursive: true });
  expect([installs(), installs()]).toEqual([true, false]);
});
