/** The HTML draws the default cluster before any other script has arrived, and React takes that picture over. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const PAGE_CODE = /\/assets\/index-[^/]*\.js$/;
const WORKER = /\/worker-(?!client)[^/]*\.js$/;

/** Returns once the HTML's own scripts have had their turn. */
async function openHtml(page: Page, address = './'): Promise<void> {
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
  await page.evaluate(() => Promise.allSettled([...document.fonts].map((font) => font.load())));
  await page.evaluate(() => new Promise((resolve) => setTimeout(() => requestAnimationFrame(resolve))));
}

/** Describes the place and the look of each element that has a text, a line or a fill of its own. The time bar's marks drift anyway. */
const looks = (page: Page): Promise<string[]> =>
  page.locator('#root').evaluate((root) =>
    [
      ...root.querySelectorAll(
        'button, b, span:not([role=slider] *), time, dfn, path, circle, [data-ref], #stage, #terminal',
      ),
    ].map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      const { color, backgroundColor, fontSize, stroke, strokeWidth, strokeDasharray, opacity } = getComputedStyle(one);
      const style = [color, backgroundColor, fontSize, stroke, strokeWidth, strokeDasharray, opacity];
      return [one.tagName, one.id || one.textContent, [x, y, width, height].map(Math.round), style].join(' ');
    }),
  );

for (const [width, height, colorScheme, address, tag] of [
  [1366, 650, 'light', './', ''],
  [390, 844, 'dark', './de/', ''],
  [1920, 950, 'dark', './?paused', '@long'],
  [1263, 577, 'dark', './de/', '@long'],
  [1024, 768, 'light', './?start=first-swarm', '@long'],
  [844, 390, 'light', './', '@long'],
  [721, 1001, 'dark', './?utm_source=mail', '@long'],
  [320, 568, 'light', './', '@long'],
] as const)
  test(`nothing moves when React takes over ${address} at ${width}x${height}, ${colorScheme} ${tag}`, async ({
    swarm,
  }) => {
    const { page } = swarm;
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await swarm.holdBack(WORKER);
    const release = await swarm.holdBack(PAGE_CODE);
    await openHtml(page, address);
    await expect(page.locator('[data-node]')).toHaveCount(5);
    const still = await looks(page);
    const buttons = await page.getByRole('button').allInnerTexts();
    const lateParts = page.waitForResponse(/\/story-parts-/);
    release();
    await page.waitForFunction(() => window.swarmscope?.ready.then(() => true));
    await page.evaluate((code) => import(code).then(() => new Promise(requestAnimationFrame)), (await lateParts).url());
    const live = await looks(page);
    expect(still.filter((look) => !live.includes(look))).toEqual([]);
    expect(await page.getByRole('button').allInnerTexts()).toEqual(buttons);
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

test('clicks and keys on the still picture are carried out once, in order', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(/\.js$/);
  await openHtml(page);
  await page.getByRole('button', { name: 'Kill node5' }).click();
  await page.getByRole('button', { name: 'Scale up web' }).click();
  await page.keyboard.type('echo $((6 * 7)) keys\n');
  release();
  await expect(swarm.card('node5')).toContainText('Powered off');
  await swarm.terminal('node1').expectText('42 keys');
  await expect(page.getByRole('listitem', { name: /^web: . of 7 running/ })).toBeVisible();
});

test('a click on the still time bar stops at the start of the scenario @long', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(PAGE_CODE);
  await openHtml(page);
  await page.getByRole('slider', { name: 'Playhead' }).click();
  release();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(swarm.clock).toHaveText(/^0:04\./);
});

test('a press that lasts through the takeover is a click', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(PAGE_CODE);
  await openHtml(page);
  await page.getByRole('button', { name: 'Kill node4' }).hover();
  await page.mouse.down();
  release();
  await swarm.terminal('node1').expectText('docker@node1');
  await page.mouse.up();
  await expect(swarm.card('node4')).toContainText('Powered off');
});

test('a link or an autosave never shows the default cluster first', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.holdBack(PAGE_CODE);
  for (const address of ['./#s=abc', './?start=5+5', './?lesson=routing-mesh', './?view=raft', './?embed']) {
    await openHtml(page, address);
    await expect(page.locator('#root')).toHaveText('Loading…');
  }
  await openHtml(page);
  expect(await page.locator('[data-node]').count()).toBe(5);
  await page.evaluate(() => localStorage.setItem('swarmscope.kept', 'one'));
  await openHtml(page, './?paused');
  await expect(page.locator('#root')).toHaveText('Loading…');
});

test('the focus stays where Tab has left it, and a change of view loses no later click @long', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(PAGE_CODE);
  await openHtml(page);
  await swarm.view('Raft').click();
  await page.getByRole('button', { name: 'Kill node3' }).click();
  await page.getByRole('button', { name: 'Learn' }).press('Tab');
  release();
  await swarm.terminal('node1').expectText('docker-machine kill node3');
  await expect(swarm.view('Raft')).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('button', { name: 'Teach' })).toBeFocused();
});

for (const [part, code] of [
  ['the page', PAGE_CODE],
  ['the terminal', /\/xterm-view-[^/]*\.js$/],
] as const)
  test(`lines that are pasted before ${part} has loaded stay separate commands @long`, async ({ swarm, context }) => {
    const { page } = swarm;
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const release = await swarm.holdBack(code);
    await (code === PAGE_CODE ? openHtml(page) : swarm.open());
    await page.evaluate(() => navigator.clipboard.writeText('# a comment\necho $((6 * 7)) pasted'));
    await page.keyboard.press('ControlOrMeta+v');
    await page.keyboard.press('Enter');
    release();
    await swarm.terminal('node1').expectText('42 pasted');
  });

for (const address of ['./', './?view=raft#top'])
  test(`${address} says so when the code of the page cannot be loaded @long`, async ({ swarm }) => {
    const { page } = swarm;
    await page.route(PAGE_CODE, (route) => route.abort(), { times: 1 });
    await openHtml(page, address);
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await page.getByText('Reload the page').click();
    await swarm.terminal('node1').expectText('docker@node1');
    swarm.errors.splice(0);
  });

test('a command that is edited blindly reaches the terminal, also after a click on a menu @long', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(PAGE_CODE);
  await openHtml(page);
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.keyboard.type('docker nod ls');
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'e', 'Enter']) await page.keyboard.press(key);
  release();
  await swarm.terminal('node1').expectText('Reachable');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});
