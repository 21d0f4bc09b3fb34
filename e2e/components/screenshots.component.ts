/** A few of the gallery's moments, compared with the images in `e2e/screenshots`. */
import { expect } from '@playwright/test';
import { MOMENTS, type MomentName } from '../../src/testing/gallery/moments.ts';
import { play, reach } from '../gallery/reach.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

test.skip(process.platform !== 'linux', 'needs Linux, whose fonts and text rendering the images show');

async function expectScreenshot({ page }: SwarmPage, name: MomentName): Promise<void> {
  await page.addStyleTag({ content: '.xterm-cursor { display: none !important; }' });
  // The comparison accepts the first picture that stands still, although a part of it may not have loaded yet.
  await expect(() => expect(page).toHaveScreenshot(`${name}.png`)).toPass({ timeout: 20_000 });
}

/** The moments of a series share one page, so each plays only the steps that the one before it lacks. */
const SERIES: Record<string, MomentName[]> = {
  'the first screen, an election and its recap': ['first-screen', 'timers-running', 'vote', 'assignment', 'recap'],
  'the voting app in every view': [
    'voting-app-overview',
    'voting-app-application',
    'voting-app-raft',
    'voting-app-network',
    'voting-app-scheduler',
  ],
  'a phone': ['phone'],
};

for (const [title, names] of Object.entries(SERIES))
  test(title, async ({ swarm }) => {
    for (const [index, name] of names.entries()) {
      const before = names[index - 1];
      if (before)
        await play(
          swarm,
          MOMENTS[name].steps.filter((step, at) => step !== MOMENTS[before].steps[at]),
        );
      else await reach(swarm, MOMENTS[name]);
      await expectScreenshot(swarm, name);
    }
  });
