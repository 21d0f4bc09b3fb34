// Runs the steps of the test commands. A step prints one line, and its own output only if it fails.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root } from '../ensure.mjs';

/**
 * @typedef {{ passed: number, failed: string[], skipped: string[] }} Tally `skipped` has the reasons.
 * @typedef {{ env?: Record<string, string> }} Options
 */

const REPORTS = join(root, 'node_modules/.cache/swarmscope-reports');
const PROGRESS_MS = 60_000;

/**
 * Runs a script in Node.js. Without `summarize`, it counts as one test.
 * @param {string} title
 * @param {string[]} command
 * @param {Options} [options]
 * @param {() => Tally} [summarize]
 * @returns {Promise<Tally>}
 */
export async function step(title, [script = '', ...args], { env = {} } = {}, summarize = undefined) {
  const started = Date.now();
  const seconds = () => `${Math.round((Date.now() - started) / 1000)} s`;
  const progress = setInterval(() => console.log(`...     ${title}, ${seconds()} so far`), PROGRESS_MS);
  const child = spawn(process.execPath, [join(root, script), ...args], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe', process.stdout],
    env: { ...process.env, ...env },
  });
  /** @type {Buffer[]} */
  const output = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk));
  const [status] = await once(child, 'close');
  clearInterval(progress);

  const tally = summarize?.() ?? { passed: status === 0 ? 1 : 0, failed: [], skipped: [] };
  if (status !== 0 && tally.failed.length === 0) tally.failed.push(title);
  const isOk = tally.failed.length === 0;
  console.log(`${isOk ? 'ok     ' : 'FAILED '} ${title}, ${summarize ? `${tally.passed} passed, ` : ''}${seconds()}`);
  if (!isOk) console.log(`\n${Buffer.concat(output)}`);
  return tally;
}

/**
 * Gives a runner a place for its JSON report. A missing report counts as one failure.
 * @type {(title: string, summarize: (report: any) => Tally) => { path: string, read(): Tally }}
 */
function reportOf(title, summarize) {
  const path = join(REPORTS, `${title}.json`);
  mkdirSync(REPORTS, { recursive: true });
  rmSync(path, { force: true });
  const missing = { passed: 0, failed: [`${title}: no report`], skipped: [] };
  return { path, read: () => (existsSync(path) ? summarize(JSON.parse(readFileSync(path, 'utf8'))) : missing) };
}

/** @type {(report: import('vitest/node').JsonTestResults) => Tally} */
const tallyOfVitest = ({ numPassedTests, testResults }) => ({
  passed: numPassedTests,
  failed: testResults.flatMap(({ name, status, assertionResults }) => {
    const tests = assertionResults.filter((test) => test.status === 'failed');
    if (tests.length === 0 && status === 'failed') return [relative(root, name)];
    return tests.map(({ fullName }) => `${relative(root, name)}: ${fullName}`);
  }),
  skipped: testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.flatMap(({ meta }) => ('skipped' in meta ? `${relative(root, name)}: ${meta.skipped}` : [])),
  ),
});

/** @type {(title: string, args: string[], options?: Options) => Promise<Tally>} */
export function unitTests(title, args, options = {}) {
  const { path, read } = reportOf(title, tallyOfVitest);
  const reporters = ['minimal', 'json', './src/tooling/testing/early-failures.mjs'].map((one) => `--reporter=${one}`);
  const command = ['node_modules/vitest/vitest.mjs', 'run', ...reporters, `--outputFile.json=${path}`, ...args];
  return step(title, command, options, read);
}

/**
 * Playwright's report is a tree of files and groups.
 * @type {(suite: import('@playwright/test/reporter').JSONReportSuite) => import('@playwright/test/reporter').JSONReportSpec[]}
 */
const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)];

/** @type {(report: import('@playwright/test/reporter').JSONReport) => Tally} */
function tallyOfPlaywright({ stats, suites }) {
  const specs = suites.flatMap(specsOf);
  return {
    passed: stats.expected + stats.flaky,
    failed: specs.flatMap(({ ok, file, title }) => (ok ? [] : `${file}: ${title}`)),
    skipped: specs.flatMap(({ file, tests }) =>
      tests
        .flatMap(({ annotations }) => annotations)
        .flatMap(({ type, description }) => (type === 'skip' ? `${file}: ${description}` : [])),
    ),
  };
}

/** @type {(title: string, args: string[], options: Options) => Promise<Tally>} */
export function browserTests(title, args, options) {
  const { path, read } = reportOf(title, tallyOfPlaywright);
  const command = [
    'node_modules/@playwright/test/cli.js',
    'test',
    '--reporter=dot,json',
    // Playwright empties its output folder, which would delete the evidence of an earlier step's failure.
    `--output=test-results/${title.replaceAll(' ', '-')}`,
    ...args,
  ];
  return step(title, command, { ...options, env: { ...options.env, PLAYWRIGHT_JSON_OUTPUT_NAME: path } }, read);
}

/** @type {() => Promise<Tally>} */
export function otherBrowsers() {
  const title = 'Firefox and WebKit';
  const { path, read } = reportOf(title, (report) => ({ ...report, passed: report.passed.length }));
  const command = ['src/tooling/run.mjs', 'src/testing/browsers/main.ts'];
  return step(title, command, { env: { SWARMSCOPE_REPORT: path } }, read);
}
