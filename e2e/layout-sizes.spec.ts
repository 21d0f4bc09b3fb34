/** Both layouts at every supported window size, with a small, a medium and a real cluster. */
import { expect } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { deployRealStacks } from './support/real-stacks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const sizes = [
  { width: 911, height: 433 },
  { width: 1024, height: 700 },
  { width: 1366, height: 650 },
  { width: 1920, height: 950 },
  phoneSize,
];

const clusters = {
  'the default cluster': (swarm: SwarmPage) => swarm.open(),
  'the microservices example': (swarm: SwarmPage) => swarm.open('./?start=microservices'),
  '14 services with long names': async (swarm: SwarmPage) => {
    await swarm.open();
    await deployRealStacks(swarm);
  },
};

async function choose(swarm: SwarmPage, layout: 'Watch' | 'Work'): Promise<void> {
  if (swarm.page.viewportSize()!.width > 720) return swarm.chooseLayout(layout);
  if (layout === 'Work') await swarm.page.getByRole('button', { name: 'Show the terminal' }).click();
}

for (const [name, open] of Object.entries(clusters)) {
  test(`${name} is laid out cleanly in both layouts at every size @long`, async ({ swarm }) => {
    const { page } = swarm;
    test.slow();
    await open(swarm);
    for (const size of sizes) {
      await page.setViewportSize(size);
      await expect(page.locator('main[data-layout]')).toHaveCount(size === phoneSize ? 0 : 1);
      for (const layout of ['Watch', 'Work'] as const) {
        await choose(swarm, layout);
        const situation = `${layout} at ${size.width}x${size.height}`;
        await expect(swarm.stage, situation).toBeInViewport({ ratio: 1 });
        for (const bar of [page.getByRole('banner'), swarm.timeBar, page.locator('#terminal-tabs')])
          await expectCleanLayout(bar, situation, { ignore: '.truncate' });
        for (const view of ['Overview', 'Application'] as const) {
          await swarm.view(view).click();
          await expect(swarm.stage.locator('[data-ref]').first()).toBeAttached();
          await expectCleanLayout(page.getByRole('main'), `${view} in ${situation}`, { mayScroll: true });
        }
      }
    }
  });
}
