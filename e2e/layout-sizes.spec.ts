/** A low and a tall terminal at every supported window size, with a small, a medium and a real cluster. */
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

/** A phone opens its terminal, and a wider window takes rows from the stage. */
async function enlargeTerminal(swarm: SwarmPage): Promise<void> {
  if (swarm.page.viewportSize()!.width > 720) await swarm.enlargeTerminal();
  else await swarm.page.getByRole('button', { name: 'Show the terminal' }).click();
}

for (const [name, open] of Object.entries(clusters)) {
  test(`${name} is laid out cleanly above a low and a tall terminal at every size @long`, async ({ swarm }) => {
    const { page } = swarm;
    test.slow();
    await open(swarm);
    for (const size of sizes) {
      await page.setViewportSize(size);
      await expect(swarm.dock).toHaveCount(size === phoneSize ? 0 : 1);
      if (size !== phoneSize) await page.getByRole('separator', { name: 'Height of the terminal' }).dblclick();
      for (const terminal of ['low', 'tall'] as const) {
        if (terminal === 'tall') await enlargeTerminal(swarm);
        const situation = `a ${terminal} terminal at ${size.width}x${size.height}`;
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
