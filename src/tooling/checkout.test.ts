// @module-tag slow
/** A checkout works on other machines: with their Node.js, their line endings, and the README's commands as printed. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { hasProgram, skipUnless } from '../testing/requirements.ts';

const read = (file) => readFileSync(file, 'utf8');
const manifest = JSON.parse(read('package.json'));
const workflow = (name) => parse(read(`.github/workflows/${name}.yml`));

function ensureOn(version) {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  return spawnSync(process.execPath, ['--import', pretend, 'src/tooling/ensure.mjs'], { encoding: 'utf8' });
}

test.each(['20.20.2', '24.11.0', '25.2.1'])('Node.js %s is told which version is needed', (version) => {
  expect(ensureOn(version)).toMatchObject({ status: 2, stderr: expect.stringMatching(`26 or later.*${version}`) });
});

test('the oldest version in package.json is accepted', () => {
  const versions = manifest.engines.node.match(/[\d.]+/g);
  expect(versions.map((version) => ensureOn(version).status)).toEqual([0]);
});

test("the workflows test the Node.js that is required, which is that of the watcher's image", () => {
  const [major] = manifest.engines.node.match(/\d+/);
  expect(workflow('test').jobs.test.container.image).toBe(`node:${major}-trixie`);
  expect(read('src/node/watch/Dockerfile')).toContain(`NODE_IMAGE=node:${major}-`);
});

test('a release and the site wait for the tests', () => {
  const test = { uses: './.github/workflows/test.yml' };
  expect(workflow('release').jobs).toMatchObject({ test, release: { needs: 'test' } });
  expect(workflow('site').jobs).toMatchObject({ test, deploy: { needs: 'test' } });
});

test('git keeps the line endings with core.autocrlf=true', (context) => {
  skipUnless(context, hasProgram('git'), 'needs git');
  const cwd = mkdtempSync(join(tmpdir(), 'swarmscope-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (...args) => execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, stdio: 'pipe' });
  cpSync('.gitattributes', join(cwd, '.gitattributes'));
  writeFileSync(join(cwd, 'a.ts'), 'one\ntwo\n');
  git('init');
  git('add', '.');
  git('checkout-index', '--prefix=copy/', 'a.ts');
  expect(read(join(cwd, 'copy/a.ts'))).toBe('one\ntwo\n');
});

test("the README's commands are npm start, the tests, and a check that runs as printed", () => {
  const commands = read('README.md').match(/(?<=^|`)np[mx] [^`#\n]*[^`#\s]/gm);
  const [check, ...others] = commands.filter(
    (command) => !['npm start', 'npm test', 'npm run test:all'].includes(command),
  );
  expect({ check, others }).toEqual({ check: expect.stringMatching(/^npm run -s check /), others: [] });
  expect(spawnSync(check, { shell: true, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/survive/),
  });
});

test('no page of the manual lets npx fetch a package named swarmscope', () => {
  const pages = readdirSync('docs').filter((name) => name.endsWith('.md'));
  expect(pages.filter((name) => read(`docs/${name}`).includes('npx swarmscope'))).toEqual([]);
});
