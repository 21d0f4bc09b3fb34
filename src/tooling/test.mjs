// `npm test`: installs what is missing, finds a Chromium, and runs types, lint, unit tests with transcripts and simulations,
// and the browser tests in Chromium, Firefox and WebKit. Ends with `N passed, N failed` over all of them.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ensurePackages, root } from './ensure.mjs';

ensurePackages();
const { findChromium } = await import('./chromium.mjs');
const chromium = await findChromium();
const reports = join(root, 'node_modules', '.cache', 'swarmscope-reports');
rmSync(reports, { recursive: true, force: true });
mkdirSync(reports, { recursive: true });

let passed = 0;
let failed = 0;
/** What has failed, by name: said again at the very end, where one looks first. */
const failures = [];
/** Browsers that are not installed. */
const skipped = [];

/** Runs a command; returns whether it ended well. */
function run(title, command, args, env = {}) {
  console.log(`\n== ${title}`);
  const started = Date.now();
  const { status } = spawnSync(process.execPath, [join(root, command), ...args], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, ...env },
  });
  console.log(`== ${title}: ${status === 0 ? 'ok' : 'failed'} after ${((Date.now() - started) / 1000).toFixed(0)} s`);
  return status === 0;
}

/** A step that counts as one test. */
function check(title, command, args) {
  if (run(title, command, args)) passed++;
  else fail(title);
}

function fail(name) {
  failed++;
  failures.push(name);
}

/** A test runner that writes how many passed, and the names of those that failed. Without a report it counts as one failure. */
function runner(title, command, args, env, report, count) {
  const ok = run(title, command, args, env);
  if (!existsSync(report)) return fail(`${title}: no report`);
  const { good, bad } = count(JSON.parse(readFileSync(report, 'utf8')));
  passed += good;
  for (const name of bad) fail(name);
  if (!ok && bad.length === 0) fail(title);
}

/** Playwright's report is a tree of files and groups. */
function unexpectedIn({ file, specs, suites = [] }) {
  const names = specs.filter(({ ok }) => !ok).map(({ title }) => `${file}: ${title}`);
  return [...names, ...suites.flatMap(unexpectedIn)];
}

check('types', 'src/tooling/types.mjs', []);
check('lint', 'node_modules/@biomejs/biome/bin/biome', ['check', '.']);
check('imports', 'node_modules/dependency-cruiser/bin/dependency-cruise.mjs', [
  '--config',
  '.dependency-cruiser.cjs',
  'src',
  'e2e',
]);

const unit = join(reports, 'unit.json');
runner(
  'unit tests, transcripts, simulations',
  'node_modules/vitest/vitest.mjs',
  ['run', '--reporter=default', '--reporter=json', `--outputFile.json=${unit}`],
  {},
  unit,
  ({ numPassedTests, testResults }) => ({
    good: numPassedTests,
    bad: testResults.flatMap(({ name, status, assertionResults }) => {
      const file = relative(root, name);
      const tests = assertionResults.filter((test) => test.status === 'failed');
      if (tests.length === 0 && status === 'failed') return [file];
      return tests.map(({ fullName }) => `${file}: ${fullName}`);
    }),
  }),
);

const built = run('build', 'src/tooling/build.mjs', ['--logLevel', 'warn']);
if (built) passed++;
else fail('build');
const browser = join(reports, 'browser.json');
runner(
  'browser tests',
  'node_modules/@playwright/test/cli.js',
  ['test'],
  { SWARMSCOPE_CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_NAME: browser },
  browser,
  ({ stats, suites }) => ({
    good: stats.expected + stats.flaky,
    bad: suites.flatMap(unexpectedIn),
  }),
);

const others = join(reports, 'other-browsers.json');
runner(
  'Firefox and WebKit',
  'src/tooling/run.mjs',
  ['src/testing/browsers/main.ts'],
  { SWARMSCOPE_REPORT: others },
  others,
  (report) => {
    skipped.push(...report.skipped);
    return { good: report.passed.length, bad: report.failed };
  },
);

for (const name of skipped) console.log(`skipped: ${name}`);
for (const name of failures) console.log(`failed: ${name}`);
console.log(`\n${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
