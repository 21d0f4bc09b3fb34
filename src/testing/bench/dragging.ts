/// <reference lib="dom" />
/** Times dragging the playhead through the 55 s after a leader's failure, relative to the latest release. */
import type { Browser } from '@playwright/test';
import { openPage } from './browser.ts';
import { RELEASE } from './first-screen/earlier-page.ts';
import { median, type Section } from './measurement.ts';
import { withBothPages } from './release.ts';

const PAIRS = 5;
/** In each direction, spread over the middle of the track. */
const POSITIONS = 50;
const AIM = 1;

export const dragging: Section = {
  name: 'dragging',
  title: `Dragging through a story on five nodes, relative to ${RELEASE} (Chromium at 1366x650, no GPU)`,
  run: () =>
    withBothPages(async (chrome, today, earlier) => {
      const [now, before]: [number[], number[]] = [[], []];
      for (let pair = 0; pair < PAIRS; pair++) {
        now.push(await measure(chrome, today));
        before.push(await measure(chrome, earlier));
      }
      const values = now.map((ms, pair) => ms / before[pair]!);
      const beside = `${median(now).toFixed(1)} against ${median(before).toFixed(1)} ms`;
      return [{ what: 'time per position', unit: 'times', values, better: 'less', aim: AIM, beside }];
    }),
};

/** Returns the mean milliseconds per position of a drag that follows one for warming up. */
async function measure(chrome: Browser, address: string): Promise<number> {
  const page = await openPage(chrome, `${address}?paused`);
  await page.evaluate(async () => {
    const { time, fault, painted } = window.swarmscope;
    await fault('power-off', 'node1');
    for (let second = 0; second < 55; second++) await time.advance(1);
    await painted();
  });
  const slider = page.getByRole('slider', { name: 'Playhead' });
  await slider.hover();
  await page.mouse.down();
  await slider.evaluate(drag, POSITIONS);
  const ms = await slider.evaluate(drag, POSITIONS);
  await page.close();
  return ms;
}

/** Runs in the page. The pointer moves on in the first frame in which both the state and the playhead have followed it. */
async function drag(slider: Element, positions: number): Promise<number> {
  const { left, top, width } = slider.getBoundingClientRect();
  const { time } = window.swarmscope;
  const playhead = slider.parentElement!.querySelector<HTMLElement>('[data-transient]')!;
  const began = performance.now();
  for (let step = -positions; step < positions; step++) {
    const [shown, place, movedAt] = [time.now(), playhead.style.cssText, performance.now()];
    const clientX = left + width * (0.25 + (0.6 * Math.abs(step)) / positions);
    slider.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, buttons: 1, clientX, clientY: top }));
    while (time.now() === shown || playhead.style.cssText === place) {
      if (performance.now() - movedAt > 10_000) throw new Error('The playhead did not follow the pointer.');
      await new Promise(requestAnimationFrame);
    }
  }
  return (performance.now() - began) / (2 * positions);
}
