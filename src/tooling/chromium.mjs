// Finds a Chrome, Edge or Chromium for the browser tests: from an environment variable, the system, or Playwright.
// If there is none, root on Debian gets the package, and everybody else Playwright's download.
import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { posix, win32 } from 'node:path';

/** @typedef {import('./chromium.d.mts').Machine} Machine */
/** @typedef {import('./chromium.d.mts').SearchResult} SearchResult */

const VARIABLES = ['SWARMSCOPE_CHROMIUM', 'CHROME_PATH', 'CHROMIUM_PATH'];
/** The headless shell comes first: it renders the same pages with half the CPU time. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'chrome',
  'microsoft-edge',
  'msedge',
];
const WINDOWS_PROGRAMS = [
  'Google/Chrome/Application/chrome.exe',
  'Microsoft/Edge/Application/msedge.exe',
  'Chromium/Application/chrome.exe',
];
const MAC_PROGRAMS = ['Google Chrome', 'Microsoft Edge', 'Chromium'].map(
  (name) => `Applications/${name}.app/Contents/MacOS/${name}`,
);
const DEBIAN = '/etc/debian_version';

/** @type {Machine} */
const THIS_MACHINE = {
  platform: process.platform,
  env: process.env,
  isRoot: process.getuid?.() === 0,
  isFile: (path) => existsSync(path) && statSync(path).isFile(),
  playwrightPath: async () => (await import('@playwright/test')).chromium.executablePath(),
  say: console.log,
  run(program, ...args) {
    const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
    // Playwright prints its progress and the reason for a failure to standard output.
    const output = program === process.execPath ? 'inherit' : 'ignore';
    return spawnSync(program, args, { stdio: ['ignore', output, 'inherit'], env }).status === 0;
  },
};

/** @returns {Promise<string>} */
export async function findChromium() {
  const result = await lookForChromium();
  if ('path' in result) return result.path;
  console.error(`swarmscope: ${result.problem}`);
  process.exit(1);
}

/**
 * @param {Machine} machine
 * @returns {Promise<SearchResult>}
 */
export async function lookForChromium(machine = THIS_MACHINE) {
  const found = fromVariable(machine) ?? fromSystem(machine);
  if (found) return found;
  const path = await machine.playwrightPath();
  return fromPlaywright(machine, path) ?? fromDebian(machine) ?? fromDownload(machine, path);
}

/** @type {(machine: Machine) => SearchResult | null} */
function fromVariable({ env, isFile, platform }) {
  for (const name of VARIABLES) {
    const path = env[name];
    if (!path) continue;
    if (isFile(path)) return { path };
    const remedy = platform === 'win32' ? `Run in PowerShell: Remove-Item Env:${name}` : `Run: unset ${name}`;
    return { problem: `${name} is ${path}, which is not a file. ${remedy}` };
  }
  return null;
}

/** @type {(machine: Machine) => SearchResult | null} */
function fromSystem(machine) {
  const path = usualPlaces(machine).find(machine.isFile);
  return path ? { path } : null;
}

/** @type {(machine: Machine) => string[]} */
function usualPlaces({ env, platform }) {
  const { join, delimiter } = platform === 'win32' ? win32 : posix;
  /** @type {(folders: (string | undefined)[], names: string[]) => string[]} */
  const within = (folders, names) => names.flatMap((name) => folders.flatMap((one) => (one ? join(one, name) : [])));
  const names = platform === 'win32' ? NAMES.map((name) => `${name}.exe`) : NAMES;
  const onPath = within((env.PATH ?? '').split(delimiter), names);
  if (platform === 'win32')
    return [...within([env.LOCALAPPDATA, env.ProgramFiles, env['ProgramFiles(x86)']], WINDOWS_PROGRAMS), ...onPath];
  return platform === 'darwin' ? [...within(['/', env.HOME], MAC_PROGRAMS), ...onPath] : onPath;
}

/** @type {(machine: Machine, path: string) => SearchResult | null} */
function fromPlaywright(machine, path) {
  if (!machine.isFile(path)) return null;
  // On Linux the download needs libraries that a machine without a desktop lacks.
  if (machine.platform !== 'linux' || machine.run(path, '--version')) return { path };
  return problem(machine, "Playwright's Chromium does not start", 'npx playwright install-deps chromium');
}

/** @type {(machine: Machine) => SearchResult | null} */
function fromDebian(machine) {
  if (!machine.isRoot || !machine.isFile(DEBIAN)) return null;
  machine.say('Installing Chromium ...');
  /** @type {(name: string) => boolean} */
  const install = (name) => machine.run('apt-get', 'install', '-y', '-qq', '--no-install-recommends', name);
  // Older Debian releases have only the full browser.
  const done = machine.run('apt-get', 'update', '-qq') && (install('chromium-headless-shell') || install('chromium'));
  return done ? fromSystem(machine) : null;
}

/** @type {(machine: Machine, path: string) => SearchResult} */
function fromDownload(machine, path) {
  const missing = 'No Chrome, Edge or Chromium was found';
  if (machine.env.PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD) return problem(machine, missing);
  machine.say(`${missing}. Downloading Playwright's Chromium ...`);
  const playwright = createRequire(import.meta.url).resolve('@playwright/test/cli');
  const done = machine.run(process.execPath, playwright, 'install', '--no-shell', 'chromium');
  return (done && fromPlaywright(machine, path)) || problem(machine, `${missing}, and the download failed`);
}

/**
 * Names the system's package where it is known, because that also brings the libraries.
 * @type {(machine: Machine, what: string, otherwise?: string) => SearchResult}
 */
function problem({ isFile, isRoot }, what, otherwise = 'npx playwright install chromium') {
  const installer = (isFile(DEBIAN) && 'apt-get') || (isFile('/etc/fedora-release') && 'dnf');
  const command = installer ? `${isRoot ? '' : 'sudo '}${installer} install chromium` : otherwise;
  return { problem: `${what}. Run: ${command}` };
}
