/** Brings the built page to a moment, with time paused. */
import { expect } from '@playwright/test';
import type { Moment, Step } from '../../src/testing/gallery/moments.ts';
import type { SwarmPage } from '../support/swarm-page.ts';

/** Only a lesson can ask for every drawing. */
export const lessonOf = ({ draw = [], view = 'overview' }: Moment, hash: string): string => `---
title: Gallery
view: ${view}
moment: ${hash.replace('#s=', '')}
---

## Drawings

\`\`\`step
time: paused
draw: [${draw.join(', ')}]
show: [tasks, managers, caption, history]
\`\`\`

This step asks for \`${draw.join(', ')}\`.
`;

export async function reach(swarm: SwarmPage, moment: Moment): Promise<void> {
  const { page } = swarm;
  const { start, view, draw, window: [width, height] = [1366, 650] } = moment;
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ colorScheme: moment.isDark ? 'dark' : 'light' });
  await swarm.open(`./?paused&${new URLSearchParams({ ...(start && { start }), ...(view && { view }) })}`);
  if (width >= 1024) await page.locator('.xterm-rows', { hasText: '~$' }).waitFor({ state: 'attached' });
  await play(swarm, moment.steps);
  if (!draw) return;
  // The lesson comes last, because an action in a lesson lets time play.
  const body = lessonOf(moment, await sharedHash(swarm));
  await page.route('**/moment.md', (route) => route.fulfill({ body }));
  await swarm.open('./?paused&lesson=moment.md');
  await page.getByText('This step asks for').waitFor();
  await swarm.advance(0);
}

/** Returns the `#s=...` of a link to the moment that is shown. */
export const sharedHash = async ({ page }: SwarmPage): Promise<string> =>
  new URL((await page.evaluate(() => window.swarmscope.share())).address).hash;

export async function play(swarm: SwarmPage, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    await take(swarm, step);
    await swarm.painted();
  }
  await swarm.page.mouse.move(0, 0);
}

async function take(swarm: SwarmPage, step: Step): Promise<void> {
  const { page } = swarm;
  if ('run' in step) {
    const { exit, screen } = await swarm.run(step.on ?? 'node1', step.run);
    expect(exit, screen).toBe(0);
  } else if ('type' in step) {
    await page
      .getByRole('textbox', { name: /^Terminal/ })
      .first()
      .focus();
    await page.keyboard.insertText(step.type);
    await page.keyboard.press('Enter');
  } else if ('fault' in step)
    expect(await page.evaluate((fault) => window.swarmscope.fault(...fault), step.fault)).toMatchObject({ ok: true });
  else if ('advance' in step) await swarm.advance(step.advance);
  else if ('at' in step) await swarm.advance(step.at - (await swarm.snapshot()).now / 1e6);
  else if ('waitFor' in step) await page.evaluate((until) => window.swarmscope.waitFor(until), step.waitFor);
  else if ('decision' in step) await swarm.nextUntilDrawn(swarm.stage.locator(step.decision));
  else
    await page
      .getByRole(step.role ?? 'button', { name: step.click })
      .first()
      .click();
}
