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

/** @param {string} file */
function needsOwnProcess(file) {
  const source = readFileSync(join(root, file), 'utf8');
  return CHANGES_MODULES.test(source) || (/^src\/(ui|lib)\//.test(file) && USES_PAGE_STATE.test(source));
}

const isolated = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
  .map((file) => `src/${file.replaceAll(sep, '/')}`)
  .filter((file) => /\.test\.tsx?$/.test(file) && needsOwnProcess(file));

/** Vitest does not hand `--exclude` to its projects. `npm test`, `test:fast` and the shard `units` rely on it. */
const { exclude: excluded = [] } = parseArgs({
  options: { exclude: { type: 'string', multiple: true } },
  strict: false,
}).values;

/** @type {import('vitest/config').TestProjectConfiguration[]} */
export const projects = [
  { name: 'common', include: ['src/**/*.test.{ts,tsx}'], exclude: [SERVERS, ...isolated], isolate: false },
  { name: 'isolated', include: isolated },
  { name: 'servers', include: [SERVERS], exclude: isolated, isolate: false },
].map(({ exclude = [], ...test }) => ({
  extends: true,
  test: { ...test, exclude: [...exclude, ...excluded.map(String)] },
}));
