/** A phone: a finger can hit every control, and nothing runs off the edge. */
import type { Locator, Page } from '@playwright/test';
import { expectCleanLayout, phoneSize } from '../support/layout-checks.ts';
import { viewNames } from '../support/swarm-page.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

test.use({ viewport: phoneSize, hasTouch: true });

const mainButtons = ['Kill the leader', 'Kill node1', 'Kill node5', 'Kill web.3', 'Add'];

const pictureHeight = async (swarm: WarmPage) => (await swarm.stage.boundingBox())!.height;

/** Checks the top bar, the time bar and the terminal's header, and that the page itself does not scroll. */
async function expectCleanShell({ page, timeBar }: WarmPage, situation: string, smallestTarget = 24): Promise<void> {
  for (const region of [page.getByRole('banner'), timeBar, page.locator('#terminal-tabs')])
    await expectCleanLayout(region, situation, { smallestTarget, ignore: '.truncate' });
  const overflow = await page.evaluate(() => [
    document.documentElement.scrollWidth - innerWidth,
    document.documentElement.scrollHeight - innerHeight,
  ]);
  expect(overflow, situation).toEqual([0, 0]);
}

test('a phone has the same tabs and buttons, and nothing runs off the edge', async ({ swarm, page }) => {
  await swarm.show();
  await expectCleanShell(swarm, 'first screen', 43);
  expect(await pictureHeight(swarm)).toBeGreaterThan(phoneSize.height * 0.55);
  for (const name of mainButtons) await expect(button(swarm.page, name), name).toBeInViewport({ ratio: 0.99 });
  await expect(button(swarm.page, 'Kill node1')).toHaveText('Kill');
  await page.getByRole('group', { name: 'Suggested commands' }).getByRole('button', { name: 'node ls' }).tap();
  await swarm.advance(1);
  await swarm.terminal('node1').expectText(/node5 +Ready/);
  await expectCleanShell(swarm, 'terminal open', 43);
  await button(swarm.page, 'Hide the terminal').tap();
  for (const view of viewNames) {
    await swarm.view(view).tap();
    await expectCleanShell(swarm, view, 43);
  }
});

/** Lists the elements that a tap misses if it lands this far beside or above their middle. */
const missedAt = (elements: Locator, offset: number): Promise<(string | null)[]> =>
  elements.evaluateAll(
    (all, by) =>
      all.flatMap((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const isHit = (dx: number, dy: number) =>
          element.contains(document.elementFromPoint(x + width / 2 + dx, y + height / 2 + dy));
        return isHit(-by, 0) && isHit(by, 0) && isHit(0, -by) ? [] : [element.ariaLabel ?? element.textContent];
      }),
    offset,
  );

test('a power button is 44 px wide on the slimmest nodes', async ({ swarm }) => {
  await swarm.show({ start: '8x8' });
  const buttons = swarm.stage.locator('[data-form=slim]').getByRole('button', { name: /^Kill node/ });
  await expect(buttons).toHaveCount(8);
  for (const button of await buttons.all()) expect((await button.boundingBox())!.width).toBeGreaterThanOrEqual(44);
  expect(await missedAt(buttons, 21)).toEqual([]);
});

type Point = { x: number; y: number };

const choose = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true }).click();

async function submit(page: Page, name: string): Promise<void> {
  await button(page, name).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

async function centreOf(element: Locator): Promise<Point> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

test('a finger drags a task, taps a cable and opens a rollout', async ({ swarm, page }) => {
  await swarm.show();
  const { x, y } = await centreOf(swarm.selectButton('web.1, Running'));
  const input = await page.context().newCDPSession(page);
  const began = Date.now() / 1000 - 1;
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', seconds: number, ...touchPoints: Point[]) =>
    input.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: began + seconds });
  await touch('touchStart', 0, { x, y });
  for (const by of [40, 80, 130]) await touch('touchMove', by / 400, { x: x + by, y });
  // The finger rests before it lifts. After a flick, Chromium sends no click for the next tap.
  await touch('touchEnd', 1);
  await expect(button(page, 'Drain node1')).toBeVisible();
  await submit(page, 'Close');
  await page.locator('[data-cable=node2]').first().tap();
  await choose(page, 'Disconnect');
  await expect(swarm.card('node2')).toContainText('Disconnected');
  await button(page, /^Roll out a new version of web/).tap();
  await expectCleanLayout(page.getByRole('dialog'), 'the rollout', { mayScroll: true, smallestTarget: 44 });
});
