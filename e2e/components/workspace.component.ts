/** The workspace's files and their menus, and the picture beside it. */
import type { Page } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { savedBy } from '../support/downloads.ts';
import { chooseFormat } from '../support/other-format.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

const textOf = (page: Page) => page.locator('.cm-content');

const tabs = (page: Page) => page.getByRole('tablist', { name: 'Files' }).getByRole('tab');

const frontTab = (page: Page) => tabs(page).and(page.locator('[aria-selected=true]'));

const printed = async (swarm: WarmPage, command: string) => (await swarm.run('node1', command)).screen;

async function showStarter(swarm: WarmPage): Promise<void> {
  await swarm.show({ start: 'my-app' });
  await expect(textOf(swarm.page)).toContainText('services:');
}

async function choose(page: Page, item: string): Promise<void> {
  await button(page, 'File menu').click();
  await page.getByRole('menuitem', { name: item }).click();
}

test('Services and Clients are folded until asked for, and the registry has no port label', async ({ swarm, page }) => {
  await showStarter(swarm);
  const cards = page.getByRole('region', { name: /^(Services|Clients)$/ });
  await expect(button(page, 'Kill node5')).toBeVisible();
  await expect(cards).toHaveCount(0);
  await expect(page.locator('[data-ports]')).toHaveCount(0);
  await button(page, 'Services and clients').click();
  await expect(cards).toHaveCount(2);
  await button(page, 'Services and clients').click();
  await expect(cards).toHaveCount(0);
  await button(page, 'Close the editor').click();
  await expect(cards).toHaveCount(2);
});

test('a new empty file stays, and its unsaved text outlasts Rename and Delete', async ({ swarm, page }) => {
  await showStarter(swarm);
  await button(page, 'New file').click();
  await page.keyboard.type('a.js\n');
  await expect(page.getByRole('textbox', { name: /^a\.js on node1/ })).toBeFocused();
  expect(await printed(swarm, 'wc -c < ~/notes/a.js')).toBe('0');
  await page.keyboard.type('draft');

  await choose(page, 'Rename…');
  await page.getByLabel('New name').fill('app.js');
  await page.keyboard.press('Enter');
  await expect(page.getByText('File exists')).toBeVisible();
  await choose(page, 'Rename…');
  await expect(page.getByLabel('New name')).toBeFocused();
  await page.getByLabel('New name').fill('src/b.js');
  await page.keyboard.press('Enter');
  await expect(frontTab(page)).toHaveText('b.js');
  await expect(textOf(page)).toHaveText('draft');

  await choose(page, 'Delete…');
  await expect(button(page, 'Cancel')).toBeFocused();
  await page.keyboard.press('Enter');
  await choose(page, 'Delete…');
  await button(page, 'Delete').click();
  await expect(page.getByText('Deleted src/b.js.')).toBeVisible();
  expect(await printed(swarm, 'find ~/notes -name "[ab].js"')).toBe('');
  await choose(page, 'Restore src/b.js');
  await expect(textOf(page)).toHaveText('draft');
  await button(page, 'Save').click();
  await expect(page.getByText('Saved on node1')).toBeVisible();
  expect(await printed(swarm, 'cat ~/notes/src/b.js')).toBe('draft');
});

test('of 60 files, those that fit are tabs, and the menu has all by folder', async ({ swarm, page }) => {
  await showStarter(swarm);
  await printed(
    swarm,
    'for n in $(seq 56); do mkdir -p ~/notes/src/$((n % 7)); echo $n > ~/notes/src/$((n % 7))/$n.js; done',
  );
  await expect(button(page, /^All files/)).toHaveText('60');
  await button(page, /^All files/).click();
  await page.getByRole('menuitem', { name: 'src/6/' }).click();
  await page.getByRole('menuitem', { name: '55.js' }).click();
  await expect(textOf(page)).toHaveText('55');
  await expect(frontTab(page)).toHaveText('55.js');
  for (const tab of await tabs(page).all()) await expect(tab).toBeInViewport({ ratio: 0.99 });
  expect(await seriousFindings(swarm, '[data-editor]')).toEqual([]);
});

test('with its host off, Build and deploy says so, and offers to power it on', async ({ swarm, page }) => {
  await showStarter(swarm);
  const note = page.getByText('node1 is powered off, so it cannot build and deploy.');
  await swarm.fault('power-off', 'node1');
  await button(page, 'Build and deploy').click();
  await expect(note).toBeVisible();
  await page.locator('[data-editor]').getByRole('button', { name: 'Power on node1' }).click();
  await expect(note).toHaveCount(0);
});

test('on a phone, the promises take one row', async ({ swarm, page }) => {
  await showStarter(swarm);
  await printed(swarm, "echo 'services: {web: {image: nginx}}' > web.yml && docker stack deploy -d -c web.yml web");
  await swarm.resize({ width: 390, height: 844 });
  const promises = page.getByRole('list', { name: 'Promises' });
  await expect(promises.getByRole('button')).toHaveCount(5);
  await expect.poll(async () => (await promises.boundingBox())?.height).toBeLessThan(2 * 44);
  for (const promise of await promises.getByRole('button').all()) await expect(promise).toBeInViewport({ ratio: 0.99 });
});

test('the clients leave a registry alone that Build and deploy has added', async ({ swarm, page }) => {
  await swarm.show();
  await printed(swarm, 'echo \'services: {app: {image: "127.0.0.1:5000/app"}}\' > stack.yml');
  await button(page, 'Editor').click();
  await button(page, 'Build and deploy').click();
  await button(page, /^Run docker service create --name registry/).click();
  await swarm.advanceUntil('the stack', ({ services }) => services.some(({ stack }) => stack));
  await swarm.advance(2);
  const { targets } = (await swarm.snapshot()).network!.loads[0]!;
  expect(new Set(targets.map(({ port }) => port))).toEqual(new Set([80]));
});

const COUNTER = `const http = require('http');
let visits = 0;
const never = new Promise(() => {});
http.createServer(async (request, response) => {
  if (request.url === '/stuck') await never;
  if (request.url === '/up') visits++;
  if (request.url === '/call') await fetch('http://127.0.0.1:3000');
  response.end();
}).listen(3000);`;

test('the editor shows what the tasks hold at the moment shown, and only for the text that they run', async ({
  swarm,
  page,
}) => {
  const note = (name: string | RegExp) => page.locator('.cm-content').getByRole('note', { name });
  const lineWith = (name: string) => {
    const label = `[aria-label^="${name}"]`;
    return page.locator(`.cm-line:has(${label}), .cm-line:has(+ .cm-notes-below ${label})`);
  };
  await swarm.show({ start: '1+0' });
  await printed(swarm, `cat > app.js <<'END'\n${COUNTER}\nEND`);
  await printed(
    swarm,
    'docker service create --name app --replicas 2 -p 8080:3000 --mount type=bind,src=$PWD,dst=/app node:26-alpine node /app/app.js',
  );
  await button(page, 'Editor').click();
  await expect(lineWith('all 2: 0')).toHaveText('let visits = 0;');
  await expect(lineWith('listens')).toHaveText('}).listen(3000);');
  const { now } = await swarm.snapshot();
  await printed(swarm, 'curl node1:8080/up; curl -m 2 node1:8080/stuck');
  await expect(note(/^app\.\d: 1$/)).toHaveCount(1);
  await expect(note(/^app\.\d: 0$/)).toHaveCount(1);
  await expect(lineWith('1 waits here')).toContainText('await never');
  expect(await seriousFindings(swarm, '[data-editor]')).toEqual([]);

  await page.evaluate((seconds) => window.swarmscope.time.look(seconds), now / 1e6);
  await expect(note('all 2: 0')).toBeVisible();
  await expect(note('1 waits here')).toHaveCount(0);
  await page.evaluate(() => window.swarmscope.time.look('now'));

  await printed(swarm, 'sleep 5; curl node1:8080/call');
  await button(page, 'Follow this request').click();
  await expect(button(page, 'Back to now').first()).toBeVisible();
  await expect(note(/^app\.\d: /)).toHaveCount(0);
  await page.getByRole('slider', { name: 'Playhead' }).press('End');
  await expect(lineWith('answers 200')).toContainText('response.end()');
  await expect(lineWith('calls app')).toContainText('await fetch');
  await button(page, 'Back to now').first().click();

  await expect(note(/^app\.\d: 1$/)).toBeVisible();
  await textOf(page).click();
  await page.keyboard.type(' ');
  await expect(note(/./)).toHaveCount(0);
  await page.keyboard.press('Backspace');
  await expect(note(/^app\.\d: 1$/)).toBeVisible();

  await swarm.more('Presentation mode');
  await button(page, 'Editor').click();
  await expect(note('listens')).toBeVisible();
  await expect(note(/^app\.\d: /)).toHaveCount(0);
  await button(page, 'Show values').click();
  await expect(note(/^app\.\d: 1$/)).toBeVisible();
  await swarm.more('Share');
  await button(page, 'Share with the ticked text').click();
  const picture = (await savedBy(page, () => chooseFormat(page, 'SVG image'))).text;
  expect(picture).toContain('aria-label="listens"');
  expect(picture).not.toContain('visits = 1');
});
