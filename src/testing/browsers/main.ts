/** `npm run test:browsers [-- NAME...]`: checks the built page in Firefox and WebKit. A missing browser is named and skipped. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { preview } from 'vite';
import { freePort } from './browser.ts';
import { startFirefox } from './firefox.ts';
import { checkMainJob } from './main-job.ts';
import { startWebKit } from './webkit.ts';

const BROWSERS = [
  { name: 'firefox', start: startFirefox, packages: 'firefox-esr' },
  { name: 'webkit', start: startWebKit, packages: 'webkit2gtk-driver xvfb xauth' },
];
const PICTURES = join('test-results', 'browsers');

const cleanUps: (() => unknown)[] = [];
const defer = (step: () => unknown): void => void cleanUps.push(step);

async function cleanUp(): Promise<void> {
  while (cleanUps.length > 0) await cleanUps.pop()?.();
}

async function check({ name, start, packages }: (typeof BROWSERS)[number]): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), `swarmscope-${name}-`));
  defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 10 }));
  const browser = await start(home, defer);
  if (!browser) return console.log(`${name}: skipped, not installed (on Debian: apt-get install ${packages})`);
  const port = await freePort();
  const server = await preview({ configFile: false, preview: { host: '127.0.0.1', port, strictPort: true } });
  defer(() => server.close());
  const record = async (step: string, outcome: string): Promise<void> => {
    console.log(`${name} ${browser.version}: ${outcome}`);
    writeFileSync(join(PICTURES, `${name}-${step}.png`), await browser.screenshot(), 'base64');
  };
  try {
    await checkMainJob(browser, `http://127.0.0.1:${port}/`, (step) => record(step, `${step} passed`));
  } catch (error) {
    console.error(error);
    process.exitCode = 1;
    await record('failure', `FAILED, see ${PICTURES}`);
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
for (const browser of BROWSERS)
  if (wanted.length === 0 || wanted.includes(browser.name)) await check(browser).finally(cleanUp);
