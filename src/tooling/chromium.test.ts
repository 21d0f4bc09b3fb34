/** The search for a browser, on made-up machines. No program is started, and nothing is downloaded. */
import { expect, test } from 'vitest';
import { lookForChromium } from './chromium.mjs';

const DOWNLOADED = '/cache/playwright/chrome';
const DEBIAN = '/etc/debian_version';
const ENVIRONMENTS = {
  linux: { PATH: '/usr/local/bin:/usr/bin' },
  darwin: { PATH: '/usr/bin', HOME: '/Users/ada' },
  win32: {
    PATH: 'C:\\Windows;D:\\My Tools',
    LOCALAPPDATA: 'C:\\Users\\Ada L\\AppData\\Local',
    ProgramFiles: 'C:\\Program Files',
    'ProgramFiles(x86)': 'C:\\Program Files (x86)',
  },
};

/** `works` maps the end of each command that succeeds to the files that it adds. */
async function lookOn(platform, files, { env = {}, isRoot = false, works = {} } = {}) {
  const commands = [];
  const result = await lookForChromium({
    platform,
    isRoot,
    env: { ...ENVIRONMENTS[platform], ...env },
    isFile: (path) => files.includes(path),
    playwrightPath: async () => DOWNLOADED,
    say() {},
    run(...words) {
      commands.push(words.join(' '));
      const added = Object.entries(works).find(([end]) => commands.at(-1).endsWith(end))?.[1];
      files.push(...(added ?? []));
      return added !== undefined;
    },
  });
  return { ...result, commands };
}

const DOWNLOAD = { 'cli.js install --no-shell chromium': [DOWNLOADED] };

test.each([
  ['win32', 'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe'],
  ['win32', 'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'],
  ['win32', 'C:\\Users\\Ada L\\AppData\\Local\\Chromium\\Application\\chrome.exe'],
  ['win32', 'D:\\My Tools\\chrome.exe'],
  ['darwin', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['darwin', '/Applications/Chromium.app/Contents/MacOS/Chromium'],
  ['darwin', '/Users/ada/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'],
  ['darwin', DOWNLOADED],
  ['linux', '/usr/bin/microsoft-edge'],
])('on %s it finds %s', async (platform, path) => {
  expect(await lookOn(platform, [path])).toEqual({ path, commands: [] });
});

test('a variable comes first, and then the headless shell', async () => {
  const files = ['/usr/local/bin/chromium', '/usr/bin/chromium-headless-shell', '/mine', DOWNLOADED];
  expect((await lookOn('linux', files, { env: { CHROME_PATH: '/mine' } })).path).toBe('/mine');
  expect((await lookOn('linux', files)).path).toBe('/usr/bin/chromium-headless-shell');
});

test.each([
  ['linux', 'unset CHROME_PATH'],
  ['win32', 'Remove-Item Env:CHROME_PATH'],
])('on %s a variable that names no file is a problem', async (platform, command) => {
  expect(await lookOn(platform, [DOWNLOADED], { env: { CHROME_PATH: '/gone' } })).toEqual({
    problem: expect.stringMatching(`^CHROME_PATH is /gone, .*: ${command}$`),
    commands: [],
  });
});

test.each(['win32', 'darwin', 'linux'])('on %s Playwright downloads a missing browser', async (platform) => {
  expect((await lookOn(platform, [], { works: { ...DOWNLOAD, '--version': [] } })).path).toBe(DOWNLOADED);
});

test("root on Debian gets Debian's package, also where there is no headless shell", async () => {
  const works = { ...DOWNLOAD, 'update -qq': [], 'recommends chromium': ['/usr/bin/chromium'] };
  const { path, commands } = await lookOn('linux', [DEBIAN], { isRoot: true, works });
  expect(path).toBe('/usr/bin/chromium');
  expect(commands.filter((command) => !command.startsWith('apt-get '))).toEqual([]);
});

test.each([
  ['win32', [], 'npx playwright install chromium'],
  ['darwin', [], 'npx playwright install chromium'],
  ['linux', [DEBIAN], 'sudo apt-get install chromium'],
  ['linux', ['/etc/fedora-release'], 'sudo dnf install chromium'],
])('after a failed download on %s %j it names one command', async (platform, files, command) => {
  expect(await lookOn(platform, files)).toEqual({
    problem: `No Chrome, Edge or Chromium was found, and the download failed. Run: ${command}`,
    commands: [expect.stringContaining('cli.js install')],
  });
});

test('a download that lacks its libraries is a problem', async () => {
  expect((await lookOn('linux', [DEBIAN], { works: DOWNLOAD })).problem).toMatch(/does not start.*apt-get install/);
});

test('the download can be turned off', async () => {
  expect(await lookOn('darwin', [], { env: { PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD: '1' }, works: DOWNLOAD })).toEqual({
    problem: 'No Chrome, Edge or Chromium was found. Run: npx playwright install chromium',
    commands: [],
  });
});
