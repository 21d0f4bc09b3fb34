// `npm test`: installs what is missing, finds a Chromium, and runs types, lint, the unit tests and the browser tests in Chromium,
// Firefox and WebKit, except the tests tagged as long. With `--long` (`npm run test:long`) it runs exactly those tests,
// or the shards of them that are named after it.
// The last line is `N passed, N failed` over all steps.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';
import { SHARDS } from './testing/shards.mjs';

const isLong = process.argv.includes('--long');
const named = isLong ? process.argv.slice(2).filter((arg) => arg !== '--long') : [];
if (!named.every((name) => Object.hasOwn(SHARDS, name))) {
  console.error(`usage: npm run test:long -- [SHARD...]\n\nThe shards are: ${Object.keys(SHARDS).join(', ')}`);
  process.exit(2);
}
const shards = named.length > 0 ? named : Object.keys(SHARDS);
const needsBrowser = shards.some((name) => SHARDS[name].runner === 'browser');

ensurePackages();
const { findChromium } = await import('./chromium.mjs');
const chromium = needsBrowser ? await findChromium() : null;
const reports = join(root, 'node_modules', '.cache', `swarmscope-reports${isLong ? '-long' : ''}`);
mkdirSync(reports, { recursive: true });

let passed = 0;
/** The names of failed steps and tests. They are repeated at the end of the output. */
const failures = [];
/** The tests and browsers that cannot run on this machine, with the reasons. */
const skipped = [];

/** Runs a script in Node.js and returns whether it succeeded. Buffered output is printed in one piece when the script ends. */
async function run(title, [script, ...args], { env = {}, buffered = false } = {}) {
  if (!buffered) console.log(`\n== ${title}`);
  const started = Date.now();
  const child = spawn(process.execPath, [join(root, script), ...args], {
    cwd: root,
    stdio: buffered ? ['ignore', 'pipe', 'pipe'] : 'inherit',
    env: { ...process.env, ...env },
  });
  const output = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk));
  const [status] = await once(child, 'close');
  if (buffered) process.stdout.write(`\n== ${title}\n${Buffer.concat(output)}`);
  console.log(`== ${title}: ${status === 0 ? 'ok' : 'failed'} after ${((Date.now() - started) / 1000).toFixed(0)} s`);
  return status === 0;
}

/** Runs a step that counts as one test. Several may run at once. */
async function check(title, command) {
  if (await run(title, command, { buffered: true })) passed++;
  else failures.push(title);
}

/** Runs a test runner and adds its JSON report to the totals. A missing report counts as one failure. */
async function runSuite(title, command, { env, report, summarize }) {
  rmSync(report, { force: true });
  const ok = await run(title, command, { env });
  if (!existsSync(report)) return void failures.push(`${title}: no report`);
  const summary = summarize(JSON.parse(readFileSync(report, 'utf8')));
  passed += summary.passed;
  failures.push(...summary.failed);
  skipped.push(...summary.skipped);
  if (!ok && summary.failed.length === 0) failures.push(title);
}

async function checkSource() {
  await check('types', ['src/tooling/types.mjs']);
  await check('lint', ['node_modules/@biomejs/biome/bin/biome', 'check', '.']);
  const depcruise = 'node_modules/dependency-cruiser/bin/dependency-cruise.mjs';
  await check('imports', [depcruise, '--config', '.dependency-cruiser.cjs', 'src', 'e2e']);
  await check('folder cycles', ['src/tooling/run.mjs', 'src/testing/lint/check-folders.ts']);
  await check('image names', ['src/tooling/run.mjs', 'src/testing/lint/check-image-names.ts']);
}

const build = () => check('build', ['src/tooling/build.mjs', '--if-changed', '--logLevel', 'warn']);

function failedUnitTests({ name, status, assertionResults }) {
  const file = relative(root, name);
  const tests = assertionResults.filter((test) => test.status === 'failed');
  if (tests.length === 0 && status === 'failed') return [file];
  return tests.map(({ fullName }) => `${file}: ${fullName}`);
}

function skippedUnitTests({ name, assertionResults }) {
  return assertionResults.flatMap(({ meta }) => (meta?.skipped ? `${relative(root, name)}: ${meta.skipped}` : []));
}

function runUnitTests(title, args = []) {
  const report = join(reports, `${title}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const command = ['node_modules/vitest/vitest.mjs', 'run', `--tagsFilter=${isLong ? 'long' : '!long'}`, ...reporters];
  return runSuite(title, [...command, ...args], {
    report,
    summarize: ({ numPassedTests, testResults }) => ({
      passed: numPassedTests,
      failed: testResults.flatMap(failedUnitTests),
      skipped: testResults.flatMap(skippedUnitTests),
    }),
  });
}

/** Playwright's report is a tree of files and groups. */
const specsOf = ({ specs = [], suites = [] }) => [...specs, ...suites.flatMap(specsOf)];

function skipReasons({ file, tests }) {
  const skips = tests.flatMap(({ annotations }) => annotations).filter(({ type }) => type === 'skip');
  return skips.map(({ description }) => `${file}: ${description}`);
}

function runBrowserTests(title, args = []) {
  const report = join(reports, `${title}.json`);
  const command = ['node_modules/@playwright/test/cli.js', 'test', isLong ? '--grep' : '--grep-invert', '@long'];
  return runSuite(title, [...command, ...args], {
    env: { SWARMSCOPE_CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_NAME: report },
    report,
    summarize: ({ stats, suites }) => ({
      passed: stats.expected + stats.flaky,
      failed: specsOf({ suites }).flatMap(({ ok, file, title }) => (ok ? [] : `${file}: ${title}`)),
      skipped: specsOf({ suites }).flatMap(skipReasons),
    }),
  });
}

function runOtherBrowsers() {
  const report = join(reports, 'other-browsers.json');
  return runSuite('Firefox and WebKit', ['src/tooling/run.mjs', 'src/testing/browsers/main.ts'], {
    env: { SWARMSCOPE_REPORT: report },
    report,
    summarize: (result) => ({ ...result, passed: result.passed.length }),
  });
}

if (isLong) {
  if (needsBrowser) await build();
  for (const name of shards) {
    const { runner, args } = SHARDS[name];
    // Playwright empties its output folder, which would delete the evidence of an earlier shard's failure.
    if (runner === 'browser') await runBrowserTests(name, [...args, `--output=test-results/${name}`]);
    else await runUnitTests(name, args);
  }
} else {
  // The build and the source checks mostly use one core each, so they run side by side.
  await Promise.all([build(), checkSource()]);
  await runUnitTests('unit tests');
  await runBrowserTests('browser tests');
  await runOtherBrowsers();
}

for (const name of new Set(skipped)) console.log(`skipped: ${name}`);
for (const name of failures) console.log(`failed: ${name}`);
console.log(`\n${passed} passed, ${failures.length} failed`);
process.exit(failures.length === 0 ? 0 : 1);
