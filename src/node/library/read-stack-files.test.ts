import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve, sep, toNamespacedPath } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { parseDotEnv } from '../../cli/compose/project/dot-env.ts';
import { readStackFiles } from './read-stack-files.ts';

let root = '';
beforeEach(() => {
  root = relative('.', mkdtempSync(join(tmpdir(), 'swarmscope-'))).replaceAll(sep, '/');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function write(files: Record<string, string | Uint8Array>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
}

const keysOf = (...paths: string[]): string[] =>
  Object.keys(readStackFiles(paths.map((path) => `${root}/${path}`)).files ?? {})
    .map((key) => key.slice(root.length + 1))
    .sort();

const mounting = (source: string): string => `services:\n  web:\n    image: nginx\n    volumes: ["${source}:/x"]\n`;

test.runIf(process.platform === 'win32')('reads a path that begins with two backslashes, as a share does', () => {
  write({ 'stack.yml': mounting('./a.conf'), 'a.conf': 'a' });
  const { files } = readStackFiles(toNamespacedPath(join(root, 'stack.yml')));
  expect(Object.values(files)).toEqual([mounting('./a.conf'), 'a']);
});

test('reads the files that a stack names, from the folder of the first file, and no others', () => {
  write({
    'app/stack.yml': `${mounting('./conf')}    env_file: [../common.env, missing.env]\n`,
    'prod/more.yml': 'secrets:\n  a: {file: $KEYS/a.txt}\n  b: {file: b.jks}\nconfigs:\n  c: {file: c.txt}\n',
    'app/.env': 'KEYS=keys\n',
    'app/keys/a.txt': 'a',
    'app/b.jks': new Uint8Array([1, 0, 2]),
    'app/c.txt': 'c'.repeat(600_000),
    'app/conf/sites/a.conf': '',
    'app/conf/dump.sql': '',
    'app/unnamed.conf': '',
    'common.env': 'A=1\n',
  });
  expect(keysOf('app/stack.yml', 'prod/more.yml')).toEqual([
    'app/.env',
    'app/conf/sites/a.conf',
    'app/keys/a.txt',
    'app/stack.yml',
    'common.env',
    'prod/more.yml',
  ]);
});

test('reads the examples that the import takes for missing files', () => {
  const stack = `${mounting('v')}    env_file: [a.env, b.env]\n`;
  write({ 's.yml': stack, 'a.env.sample': '', 'b.env': '', 'b.env.example': '', 'example.env': '' });
  expect(keysOf('s.yml')).toEqual(['a.env.sample', 'b.env', 'example.env', 's.yml']);
});

test('stays out of .git, node_modules and the folders of the home directory, and stops at 200 files', () => {
  write({ 's.yml': mounting('.'), '.git/a.conf': '', 'node_modules/a.conf': '', 'etc/a.conf': '' });
  expect(keysOf('s.yml')).toEqual(['etc/a.conf', 's.yml']);
  write(Object.fromEntries(Array.from({ length: 300 }, (_, i) => [`etc/${i}.conf`, ''])));
  expect(keysOf('s.yml')).toHaveLength(200);
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, resolve(root));
  expect(keysOf('s.yml')).toEqual(['s.yml']);
});

test('finds the stack files nearest to the top of a folder', () => {
  write({ 'shop/deploy/a.yml': mounting('v'), 'shop/deploy/old/b.yml': mounting('v'), 'shop/ci.yml': 'jobs: {}' });
  expect(keysOf('shop/')).toEqual(['shop/deploy/a.yml']);
  expect(readStackFiles(`${root}/shop/`).name).toBe('shop');
});

test('the environment wins over .env, but only for variables that the files name', () => {
  write({ 's.yml': `${mounting('$A')}    environment: [B, C=$$D]\n`, '.env': 'A=file\nE=${F}x\n' });
  const environment = { A: 'a"\\$b\nc', B: 'b', D: 'd', F: 'f', OTHER: 'o' };
  const text = readStackFiles(`${root}/s.yml`, environment).files?.[`${root}/.env`] ?? '';
  expect(parseDotEnv(text, () => undefined, vi.fn())).toEqual({
    ok: true,
    value: new Map(Object.entries({ A: environment.A, E: 'fx', B: 'b' })),
  });
});

test("takes docker's output as text, also in the encoding of PowerShell", () => {
  write({ 'nodes.json': Buffer.from('\ufeff[{"ID": "a"}]', 'utf16le') });
  expect(readStackFiles(`${root}/nodes.json`)).toEqual({ text: '[{"ID": "a"}]' });
});

test('names what cannot be read, without quoting .env', () => {
  write({ 'a.yml': new Uint8Array([0, 1]), 'empty/x': '', 'b/s.yml': mounting('v'), 'b/.env': 'A=1\nB="hunter2\n' });
  expect(() => keysOf('none.yml')).toThrow(`${root}/none.yml: no such file or folder`);
  expect(() => keysOf('a.yml')).toThrow('a.yml: This file is not text');
  expect(() => keysOf('empty')).toThrow('no stack file was found');
  expect(() => keysOf('b/s.yml')).toThrow(/b\/\.env:2: (?!.*hunter2)/);
});

const LEGACY = Buffer.from('# größe\nservices: {}\n', 'latin1');
const NAMING = `${mounting('./conf')}    env_file: web.env
configs: { site: { file: ./site.conf } }
secrets: { key: { file: ./key } }
`;

test.each(['stack.yml', 'shop.yml', '.env', 'web.env', 'site.conf', 'conf/a.conf'])(
  '%s in Windows-1252 is refused for its encoding',
  (name) => {
    write({ 'stack.yml': NAMING, [name]: LEGACY });
    expect(() => keysOf('.')).toThrow(new RegExp(`${name}: .*encoding`));
  },
);

test('a secret that cannot be decoded is left out and named', () => {
  write({ 'stack.yml': NAMING, key: LEGACY });
  expect(keysOf('.')).toEqual(['stack.yml']);
  expect(readStackFiles(root).undecoded).toEqual([`${root}/key`]);
});

test('reads big-endian UTF-16, as Notepad saves it', () => {
  write({ 'stack.yml': Buffer.from(`\uFEFF${mounting('v')}`, 'utf16le').swap16() });
  expect(Object.values(readStackFiles(root).files!)).toEqual([mounting('v')]);
});

test('reads every variable of a .env whose lines end in a carriage return alone', () => {
  write({ 'stack.yml': mounting('v'), '.env': '# Settings\rTAG=1.26\r' });
  expect(readStackFiles(root).files![`${root}/.env`]).toContain('1.26');
});
