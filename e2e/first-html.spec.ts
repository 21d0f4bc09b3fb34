/** The HTML shows a loading frame until the page's code runs, and the page takes input before the rest has arrived. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const PAGE_CODE = /\/assets\/index-[^/]*\.js$/;
const TERMINAL = /\/xterm-view-[^/]*\.js$/;
const WORKER = /\/worker-(?!client)[^/]*\.js$/;

/** Returns once the HTML's own scripts have had their turn. */
async function openHtml(page: Page, address = './'): Promise<void> {
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
}

test('every address shows the same loading frame, until the page replaces it', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(PAGE_CODE);
  for (const address of ['./#s=abc', './?start=5+5', './?lesson=routing-mesh', './?embed', './']) {
    await openHtml(page, address);
    await expect(page.locator('#root')).toHaveText('Swarmscope Loading…');
  }
  release();
  await expect(page.locator('[data-node]')).toHaveCount(5);
  await expect(page.getByText('Loading…')).toHaveCount(0);
});

test('a command that is typed before the page, the engine and the terminal have arrived runs whole', async ({
  swarm,
}) => {
  const { page } = swarm;
  const [pageCode, worker, terminal] = await Promise.all(
    [PAGE_CODE, WORKER, TERMINAL].map((file) => swarm.holdBack(file)),
  );
  await openHtml(page);
  await page.keyboard.type('echo onx');
  await page.keyboard.press('Backspace');
  pageCode!();
  await expect(page.locator('[data-node]')).toHaveCount(5);
  await page.keyboard.type('e two');
  terminal!();
  await expect(page.locator('.xterm')).toBeVisible();
  await page.keyboard.type(' $((1 + 2))\n');
  worker!();
  await swarm.terminal('node1').expectText('one two 3');
});

test('the time bar of a phone says that the engine is loading, and keeps its layout @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 390, height: 844 });
  const release = await swarm.holdBack(WORKER);
  await openHtml(page, './?paused');
  const loading = page.getByText('Loading', { exact: true });
  await expect(loading).toBeVisible();
  const track = () => page.evaluate(() => document.querySelector('[role=slider]')!.getBoundingClientRect().toJSON());
  const before = await track();
  release();
  await expect(loading).toHaveCount(0);
  expect(await track()).toEqual(before);
});

test('lines that are pasted before the terminal has loaded stay separate commands @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const release = await swarm.holdBack(TERMINAL);
  await swarm.open();
  await page.evaluate(() => navigator.clipboard.writeText('# a comment\necho $((6 * 7)) pasted'));
  await page.keyboard.press('ControlOrMeta+v');
  await page.keyboard.press('Enter');
  release();
  await swarm.terminal('node1').expectText('42 pasted');
});

for (const [address, chunk] of [
  ['./', 'index'],
  ['./?view=raft#top', 'index'],
  ['./', 'libraries'],
  ['./', 'lower-layers'],
])
  test(`${address} says so when the page's chunk ${chunk} cannot be loaded @long`, async ({ swarm }) => {
    const { page } = swarm;
    const file = `**/assets/${chunk}-*.js`;
    await page.route(file, (route) => route.abort());
    await openHtml(page, address);
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await page.unroute(file);
    await page.getByText('Reload the page').click();
    await swarm.terminal('node1').expectText('docker@node1');
    swarm.errors.splice(0);
  });

test('a command that is edited blindly reaches the terminal, also after a click on a menu @long', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(TERMINAL);
  await swarm.openRunning();
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await expect(page.getByRole('menu')).toBeVisible();
  await page.keyboard.type('docker nod ls');
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'e', 'Enter']) await page.keyboard.press(key);
  release();
  await swarm.terminal('node1').expectText('Reachable');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('the code for the first picture has no schema library @long', async ({ swarm }) => {
  const { page } = swarm;
  const html = await (await page.request.get('./')).text();
  const files = new Set(html.match(/(?<=(src|href)=")[^"]+\.js(?=")/g));
  const texts = await Promise.all([...files].map(async (file) => (await page.request.get(file)).text()));
  expect(texts.some((text) => text.includes('react.portal'))).toBe(true);
  expect([...files].filter((_, index) => texts[index]!.includes('valibot'))).toEqual([]);
});
