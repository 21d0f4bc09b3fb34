/** A rendering error stays in its panel. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

/** Panels measure themselves in effects. This makes that fail inside `selector`, until the returned function is called. */
async function breakPanel(page: Page, selector: string): Promise<() => Promise<void>> {
  const repair = await page.evaluateHandle((broken) => {
    const { observe } = ResizeObserver.prototype;
    ResizeObserver.prototype.observe = function (element, options) {
      if (element.closest(broken)) throw new Error('planted bug');
      observe.call(this, element, options);
    };
    return () => void Object.assign(ResizeObserver.prototype, { observe });
  }, selector);
  return () => repair.evaluate((run) => run());
}

for (const [name, selector, tag] of [
  ['caption', '[data-caption]', ''],
  ['terminal', '#terminal', '@long'],
] as const)
  test(`the page outlives an error in the ${name}, which can be tried again ${tag}`, async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    await swarm.terminal('node1').expectText('docker@node1');
    const repair = await breakPanel(page, selector);
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    const failure = page.getByRole('alert').filter({ hasText: 'planted bug' });
    await expect(failure).toBeVisible();
    await expect(swarm.card('node1')).toContainText('Powered off');
    await repair();
    await failure.getByRole('button', { name: 'Try again' }).click();
    await expect(swarm.caption).toContainText('node1');
    await swarm.terminal('node2').expectText('docker@node2');
    expect(swarm.errors.splice(0).filter((error) => !error.includes('planted bug'))).toEqual([]);
  });

test('a view that has failed gives way to the next one @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.view('Scheduler').click();
  await swarm.painted();
  await breakPanel(swarm.page, '[data-overview]');
  await swarm.view('Overview').click();
  await expect(swarm.stage.getByRole('alert')).toContainText('planted bug');
  await swarm.view('Raft').click();
  await expect(swarm.page.getByRole('region', { name: 'Message sequence chart' })).toBeVisible();
  expect(swarm.errors.splice(0).filter((error) => !error.includes('planted bug'))).toEqual([]);
});
