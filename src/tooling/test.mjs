// `npm test`, with `--rest` `npm run test:rest`, and with `--long` `npm run test:long`. Each test belongs to one of the
// three (see docs/testing.md). The last line is `N passed, N failed` over all steps.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lookForChromium } from './chromium.mjs';
import { ensurePackages, root } from './ensure.mjs';
import { SHARDS } from './testing/shards.mjs';
import { browserTests, otherBrowsers, step, unitTests } from './testing/steps.mjs';
import { FILTERS } from './testing/tiers.mjs';
import { workers } from './testing/workers.mjs';

/** @typedef {import('./testing/steps.mjs').Tally} Tally */

const USAGE = `usage: npm run test:fast             the fast tests, while you work
       npm test                      the checks, and the fast and medium tests, for every commit
       npm run test:rest             the slow tests, which CI runs after that
       npm run test:long [SHARD...]  the long tests: ${Object.keys(SHARDS).join(', ')}
       npx vitest run FILE           single unit tests
       npx playwright test FILE      single browser tests`;

/** The journeys need only the English page, and `dist` is always a whole site. */
const JOURNEY_SITE = 'node_modules/.cache/swarmscope-journeys';

/**
 * The journeys are the medium browser tests. Playwright would compile every spec file just to read its tags.
 * @type {() => string[]}
 */
const journeyFiles = () =>
  readdirSync(join(root, 'e2e'))
    .map((name) => `e2e/${name}`)
    .filter((file) => file.endsWith('.spec.ts') && readFileSync(join(root, file), 'utf8').includes('@medium'));

/** The longest come first. */
const CHECKS = {
  build: ['node_modules/vite/bin/vite.js', 'build', '--bypass-lock', '--logLevel=warn', `--outDir=${JOURNEY_SITE}`],
  types: ['src/tooling/types.mjs'],
  imports: [
    'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs',
    '--config=.dependency-cruiser.cjs',
    'src',
    'e2e',
  ],
  lint: ['node_modules/@biomejs/biome/bin/biome', 'check', '.'],
  'import cycles': ['src/tooling/run.mjs', 'src/testing/lint/check-folders.ts'],
  'image names': ['src/tooling/run.mjs', 'src/testing/lint/check-engine.ts'],
};

/** @type {Tally[]} */
const tallies = [];

/** @type {ReturnType<typeof lookForChromium> | undefined} */
let chromium;

/** @type {typeof browserTests} */
async function inChromium(title, args, options) {
  /** @type {(reason: string) => Tally} */
  const notRun = (reason) => ({ passed: 0, failed: [`${title} did not run. ${reason}`], skipped: [] });
  if (tallies.some(({ failed }) => failed.includes('build'))) return notRun('The build failed.');
  chromium ??= lookForChromium();
  const found = await chromium;
  if ('problem' in found) return notRun(found.problem);
  return browserTests(title, args, { ...options, env: { ...options.env, SWARMSCOPE_CHROMIUM: found.path } });
}

const buildSite = () => step('build', ['src/tooling/build.mjs', '--if-changed', '--logLevel', 'warn']);

async function quick() {
  console.log(`Checking the source, then running unit tests and journeys, ${workers} at a time ...`);
  const env = { NODE_ENV: 'production', SWARMSCOPE_LANGUAGE: 'en' };
  // All workers take from the one iterator.
  const waiting = Object.entries(CHECKS).values();
  const work = async () => {
    for (const [title, command] of waiting) tallies.push(await step(title, command, { env }));
  };
  await Promise.all(Array.from({ length: workers }, work));
  tallies.push(await unitTests('unit tests', FILTERS.upToMedium.unit));
  tallies.push(
    await inChromium('journeys', [...FILTERS.upToMedium.browser, ...journeyFiles()], {
      env: { SWARMSCOPE_BUILD: JOURNEY_SITE },
    }),
  );
}

async function rest() {
  tallies.push(await buildSite());
  tallies.push(await unitTests('slow unit tests', FILTERS.slow.unit));
  tallies.push(await inChromium('browser tests', FILTERS.slow.browser, {}));
  tallies.push(await otherBrowsers());
}

/** @param {string[]} names */
async function long(names) {
  const shards = Object.entries(SHARDS).filter(([name]) => names.length === 0 || names.includes(name));
  if (shards.some(([, { runner }]) => runner === 'browser')) tallies.push(await buildSite());
  for (const [name, { runner, args }] of shards) {
    const run = runner === 'browser' ? inChromium : unitTests;
    tallies.push(await run(name, [...FILTERS.long[runner], ...args], { isVerbose: true }));
  }
}

const [mode, ...names] = process.argv.slice(2);
const isHelp = process.argv.includes('--help') || process.argv.includes('-h');
if (isHelp || (mode === '--long' && !names.every((name) => Object.hasOwn(SHARDS, name)))) {
  console.error(USAGE);
  process.exit(isHelp ? 0 : 2);
}
ensurePackages();
if (mode === '--long') await long(names);
else if (mode === '--rest') await rest();
else await quick();

const failures = tallies.flatMap(({ failed }) => failed);
for (const reason of new Set(tallies.flatMap(({ skipped }) => skipped))) console.log(`skipped: ${reason}`);
for (const name of failures) console.log(`failed: ${name}`);
console.log(`\n${tallies.reduce((sum, { passed }) => sum + passed, 0)} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;
