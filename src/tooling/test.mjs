// `npm test`, and with `--all` `npm run test:all`. `--rest` runs only what the second adds to the first, for `.ci/run`.
// The last line is `N passed, N failed` over all steps.
import { lookForChromium } from './chromium.mjs';
import { ensurePackages } from './ensure.mjs';
import { browserTests, otherBrowsers, step, unitTests } from './testing/steps.mjs';
import { workers } from './testing/workers.mjs';

/** @typedef {import('./testing/steps.mjs').Tally} Tally */

const USAGE = `usage: npm test                  types, lint and the quick unit tests
       npm run test:all          everything, with the build and the browsers
       npx vitest run FILE       single unit tests
       npx playwright test FILE  single journeys`;

/** The longest come first. */
const CHECKS = {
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

async function quick() {
  console.log(`Checking the source, then running the quick unit tests, ${workers} at a time ...`);
  // All workers take from the one iterator.
  const waiting = Object.entries(CHECKS).values();
  const work = async () => {
    for (const [title, command] of waiting) tallies.push(await step(title, command));
  };
  await Promise.all(Array.from({ length: workers }, work));
  tallies.push(await unitTests('quick unit tests', ['--tagsFilter=!slow']));
}

/** @type {(reason: string) => void} */
const failBrowserTests = (reason) =>
  void tallies.push({ passed: 0, failed: [`The tests in Chromium did not run. ${reason}`], skipped: [] });

async function rest() {
  console.log(`Building the site, then running the slow unit tests and the browser tests, ${workers} at a time ...`);
  const build = await step('build', ['src/tooling/build.mjs', '--if-changed', '--logLevel', 'warn']);
  tallies.push(build, await unitTests('slow unit tests', ['--tagsFilter=slow']));
  if (build.failed.length > 0) return failBrowserTests('The build failed.');
  const chromium = await lookForChromium();
  if ('problem' in chromium) failBrowserTests(chromium.problem);
  else {
    const env = { SWARMSCOPE_CHROMIUM: chromium.path };
    tallies.push(await browserTests('components', ['--config=playwright.components.config.ts'], { env }));
    tallies.push(await browserTests('journeys', [], { env }));
  }
  tallies.push(await otherBrowsers());
}

const PARTS = new Map([
  ['', [quick]],
  ['--rest', [rest]],
  ['--all', [quick, rest]],
]);

const args = process.argv.slice(2);
const parts = PARTS.get(args.join(' '));
if (!parts) {
  console.error(USAGE);
  process.exit(args.includes('--help') || args.includes('-h') ? 0 : 2);
}
ensurePackages();
for (const part of parts) await part();

const failures = tallies.flatMap(({ failed }) => failed);
for (const reason of new Set(tallies.flatMap(({ skipped }) => skipped))) console.log(`skipped: ${reason}`);
for (const name of failures) console.log(`failed: ${name}`);
console.log(`\n${tallies.reduce((sum, { passed }) => sum + passed, 0)} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;
