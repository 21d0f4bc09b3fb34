/** What one test does to the warm page does not reach the next. */
import { button, expect, test } from './warm-page.ts';

test('a used page shows a new cluster as a new page does', async ({ swarm, page }) => {
  const shown = async () => {
    await swarm.terminal('node1').waitForPrompt();
    return [await page.locator('#root').ariaSnapshot(), await swarm.stage.boundingBox(), await swarm.snapshot()];
  };
  await swarm.show();
  const first = await shown();

  await swarm.show({ start: 'voting-app', view: 'Network', size: { width: 1500, height: 800 } });
  await swarm.chooseSpeed(10);
  await swarm.toggleStepByStep();
  await swarm.enlargeTerminal(2);
  await swarm.openHistory();
  await swarm.openBrowser();
  await swarm.more('Dark theme');
  await swarm.view('Overview').click();
  await button(page, 'Kill the leader').click();
  await swarm.advance(10);
  await swarm.more('Help and shortcuts');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await swarm.release()).toBe(true);

  await swarm.show();
  await expect.poll(shown).toEqual(first);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});
