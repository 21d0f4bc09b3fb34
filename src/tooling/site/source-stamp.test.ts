import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hashSources, isBuiltFrom, PAGE_SOURCES, stampBuild } from './source-stamp.mjs';

test.each([
  ['a file is saved unchanged', true, (at) => writeFileSync(at('src/a.ts'), 'one')],
  ['a test is added', true, (at) => writeFileSync(at('src/a.test.ts'), 'one')],
  ['a file is edited', false, (at) => writeFileSync(at('src/a.ts'), 'two')],
  ['a file is renamed', false, (at) => renameSync(at('src/a.ts'), at('src/b.ts'))],
  ['a file is deleted', false, (at) => rmSync(at('src/a.ts'))],
  ['the packages change', false, (at) => writeFileSync(at('package-lock.json'), '{}')],
])('after %s, a build is up to date: %s', (_, isUpToDate, change) => {
  const project = mkdtempSync(join(tmpdir(), 'swarmscope-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const at = (name) => join(project, name);
  mkdirSync(at('src'));
  writeFileSync(at('src/a.ts'), 'one');
  stampBuild(project, hashSources(PAGE_SOURCES, project));
  change(at);
  expect(isBuiltFrom(project, hashSources(PAGE_SOURCES, project))).toBe(isUpToDate);
});
