/** `npm run test:browsers [-- NAME...]`: checks the built page in Firefox and WebKit. A missing browser is named and skipped. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { preview } from 'vite';
import { freePort } from './browser.ts';
import { checkClassPath } from './class-path.ts';
import { startFirefox } from './firefox.ts';
import { checkLeftPage } from './left-page.ts';
import { checkMainJob } from './main-job.ts';
import { checkTranslatedPage } from './translated-page.ts';
import { startWebKit } from './webkit.ts';

const BROWSERS = [
  {
    name: 'firefox',
    start: startFirefox,
    checks: [checkMainJob, checkTranslatedPage, checkClassPath],
    packages: 'firefox-esr',
  },
  {
    name: 'webkit',
    start: startWebKit,
    checks: [checkMainJob, checkLeftPage, checkClassPath],
    packages: 'webkit2gtk-driver xvfb xauth',
  },
];
const PICTURES = join('test-results', 'browsers');
/** The build must work below a path that it does not know. */
const FOLDER = '/course/swarm/';
const LIMIT_MS = 720_000;

const cleanUps: (() => unknown)[] = [];
const defer = (step: () => unknown): void => void cleanUps.push(step);

async function cleanUp(): Promise<void> {
  while (cleanUps.length > 0) await cleanUps.pop()?.();
}

/** Written to the file that `SWARMSCOPE_REPORT` names, for the totals of `npm run test:all`. */
const report: Record<'passed' | 'failed' | 'skipped', string[]> = { passed: [], failed: [], skipped: [] };

function note(outcome: keyof typeof report, text: string): void {
  report[outcome].push(text);
  console.log(`${outcome}: ${text}`);
}

async function check({ name, start, checks, packages }: (typeof BROWSERS)[number]): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), `swarmscope-${name}-`));
  defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 10 }));
  const browser = await start(home, defer);
  if (!browser) return note('skipped', `${name} is not installed (on Debian: apt-get install ${packages})`);
  const port = await freePort();
  const server = await preview({
    configFile: false,
    base: FOLDER,
    preview: { host: '127.0.0.1', port, strictPort: true },
  });
  defer(() => server.close());
  try {
    for (const run of checks)
      await run(browser, `http://127.0.0.1:${port}${FOLDER}`, (step) =>
        note('passed', `${name} ${browser.version}: ${step}`),
      );
  } finally {
    await browser.screenshot().then(
      (picture) => writeFileSync(join(PICTURES, `${name}.png`), picture, 'base64'),
      (error: unknown) => console.warn(`${name} gave no screenshot:`, error),
    );
  }
}

/** A browser that hangs in the middle of a command must not hold up the other tests. */
async function checkInTime(browser: (typeof BROWSERS)[number]): Promise<void> {
  const timeout = new Promise<never>((_, reject) => {
    const timer = setTimeout(() => reject(new Error(`Not finished after ${LIMIT_MS / 1000} s.`)), LIMIT_MS);
    defer(() => clearTimeout(timer));
  });
  try {
    await Promise.race([check(browser), timeout]);
  } catch (error) {
    console.error(error);
    note('failed', `${browser.name}: ${String(error).split('\n')[0]}`);
    process.exitCode = 1;
  }
}

const wanted = process.argv.slice(2);
if (wanted.some((word) => !BROWSERS.some(({ name }) => name === word))) {
  console.error('usage: npm run test:browsers [-- firefox|webkit]');
  process.exit(2);
}
if (!existsSync(join('dist', 'index.html'))) {
  console.error('There is no built page. Run `npm run build` first.');
  process.exit(2);
}
// The browsers have process groups of their own, which Ctrl-C does not reach.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => cleanUp().finally(() => process.exit(1)));
mkdirSync(PICTURES, { recursive: true });
// Both at once: most of the time goes into watching the failover at its normal speed.
await Promise.all(BROWSERS.filter(({ name }) => wanted.length === 0 || wanted.includes(name)).map(checkInTime));
await cleanUp();
if (process.env.SWARMSCOPE_REPORT) writeFileSync(process.env.SWARMSCOPE_REPORT, JSON.stringify(report));
