// Decides which unit tests share a process. Loading and optimising the engine takes longer than most files' tests.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../ensure.mjs';

/** A file that does this would disturb those after it, so it gets a process of its own. */
const CHANGES_MODULES = /\bvi\.(mock|doMock|resetModules)\(/;
/** The page's stores are modules, and some of them read the browser's globals as they load. */
const USES_PAGE_STATE = /\bvi\.(stub|useFakeTimers)|\.[gs]etState\(/;
/** Served clusters go on playing by the wall clock, which would slow all later tests. */
const SERVERS = 'src/node/{serve,watch}/**/*.test.ts';

/** @type {(test: { file: string, source: string }) => boolean} */
const needsOwnProcess = ({ file, source }) =>
  CHANGES_MODULES.test(source) || (/^src\/(ui|lib)\//.test(file) && USES_PAGE_STATE.test(source));

const tests = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
  .map((file) => `src/${file.replaceAll(sep, '/')}`)
  .filter((file) => /\.test\.tsx?$/.test(file))
  .map((file) => ({ file, source: readFileSync(join(root, file), 'utf8') }));

const isolated = tests.filter(needsOwnProcess).map(({ file }) => file);

const { tagsFilter } = parseArgs({ options: { tagsFilter: { type: 'string' } }, strict: false }).values;

/** Vitest itself would import each file to find that the filter leaves none of its tests. */
const filteredOut = tests
  .filter(({ source }) => tagsFilter === (/^\/\/ @module-tag slow$/m.test(source) ? '!slow' : 'slow'))
  .map(({ file }) => file);

/** @type {import('vitest/config').TestProjectConfiguration[]} */
export const projects = [
  { name: 'common', include: ['src/**/*.test.{ts,tsx}'], exclude: [SERVERS, ...isolated], isolate: false },
  { name: 'isolated', include: isolated },
  { name: 'servers', include: [SERVERS], exclude: isolated, isolate: false },
].map(({ exclude = [], ...test }) => ({
  extends: true,
  test: { ...test, exclude: [...exclude, ...filteredOut] },
}));
