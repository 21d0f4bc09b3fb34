// `npm test`, with `--rest` `npm run test:rest`, and with `--long` `npm run test:long`. Each test belongs to one of the
// three (see docs/testing.md). The last line is `N passed, N failed` over all steps.
import { lookForChromium } from './chromium.mjs';
import { ensurePackages } from './ensure.mjs';
import { allBut, JOURNEY, journeyFiles, SLOW_UNITS } from './testing/selection.mjs';
import { SHARDS } from './testing/shards.mjs';
import { browserTests, otherBrowsers, step, unitTests } from './testing/steps.mjs';
import { workers } from './testing/workers.mjs';

/** @typedef {import('./testing/steps.mjs').Tally} Tally */

const USAGE = `usage: npm test                         for every commit
       npm run test:rest                what CI runs after that
       npm run test:long -- [SHARD...]  ${Object.keys(SHARDS).join(', ')}
       npm run unit -- FILE             single unit tests
       npm run e2e -- FILE              single browser tests`;

/** The journeys need only the English page, and `dist` is always a whole site. */
const JOURNEY_SITE = 'node_modules/.cache/swarmscope-journeys';

/** The longest come first. */
const CHECKS = {
  build: ['node_modules/vite/bin/vite.js', 'build', '--bypass-lock', '--logLevel=warn', `--outDir=${JOURNEY_SITE}`],
  types: ['src/tooling/types.mjs'],
  imports: [
    'node_modules/dependency-cruiser/bin/dependency-cruise.mjs',
    '--config=.dependency-cruiser.cjs',
    'src',
    'e2e',
  ],
  lint: ['node_modules/@biomejs/biome/bin/biome', 'check', '.'],
  'folder cycles': ['src/tooling/run.mjs', 'src/testing/lint/check-folders.ts'],
  'image names': ['src/tooling/run.mjs', 'src/testing/lint/check-image-names.ts'],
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
  tallies.push(await unitTests('unit tests', ['--tagsFilter=!long', ...allBut(SLOW_UNITS)]));
  tallies.push(
    await inChromium('journeys', ['--grep', JOURNEY, ...journeyFiles()], { env: { SWARMSCOPE_BUILD: JOURNEY_SITE } }),
  );
}

async function rest() {
  tallies.push(await buildSite());
  tallies.push(await unitTests('slower unit tests', ['--tagsFilter=!long', ...SLOW_UNITS]));
  tallies.push(await inChromium('browser tests', ['--grep-invert', `${JOURNEY}|@long`], {}));
  tallies.push(await otherBrowsers());
}

/** @param {string[]} names */
async function long(names) {
  const shards = Object.entries(SHARDS).filter(([name]) => names.length === 0 || names.includes(name));
  if (shards.some(([, { runner }]) => runner === 'browser')) tallies.push(await buildSite());
  for (const [name, { runner, args }] of shards) {
    const [run, filter] = runner === 'browser' ? [inChromium, '--grep=@long'] : [unitTests, '--tagsFilter=long'];
    tallies.push(await run(name, [filter, ...args], { isVerbose: true }));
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
