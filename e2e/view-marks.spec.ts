/** In the Raft and Application views, a moment has one picture however it was reached. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('advancing, rewinding and opening a link give equal marks and an equal chart @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  const marks = page.locator('#stage [data-marks] > [data-flight]');
  const rows = page.getByRole('region', { name: 'Message sequence chart' }).getByRole('listitem');
  const pictures = async (): Promise<string[][]> => {
    const seen: string[][] = [];
    for (const view of ['Raft', 'Application'] as const) {
      await swarm.view(view).click();
      await swarm.painted();
      await expect(marks.first()).toBeVisible();
      expect(await marks.evaluateAll((all) => all.flatMap((one) => one.getAnimations()).length)).toBe(0);
      seen.push(
        await marks.evaluateAll((all) =>
          all.map((one) => `${one.className} ${one.style.cssText} ${one.textContent}`).sort(),
        ),
      );
      seen.push(await rows.allTextContents());
    }
    return seen;
  };

  await swarm.open('./?paused');
  await page.evaluate(() => window.swarmscope.fault('link-quality', 'node1', 'node2', { delayMs: 900 }));
  await swarm.advance(3);
  await swarm.run('node1', 'docker node update --label-add a=b node4');
  await swarm.run('node3', 'curl -s localhost');
  await swarm.advance(0.4);
  const moment = await page.evaluate(() => window.swarmscope.time.now());
  const advanced = await pictures();
  expect(advanced.join()).toContain('AppendEntries');

  await swarm.advance(20);
  await page.evaluate((at) => window.swarmscope.time.look(at), moment);
  expect(await pictures()).toEqual(advanced);

  const { address } = await page.evaluate(() => window.swarmscope.share());
  await page.goto('about:blank');
  await swarm.open(address!);
  expect(await pictures()).toEqual(advanced);
});
