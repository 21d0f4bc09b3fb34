// @module-tag slow
/** The presenter plays a scene to the same cluster, whether its steps are watched or skipped. */
import { expect, test } from 'vitest';
import { BareBrowser } from './bare-browser.mjs';

async function play(scene, isSkipped) {
  const tab = await new BareBrowser().open(`?scene=${scene}`);
  const state = () => tab.page.usePresenter.getState();
  await tab.during(tab.page.swarmscope.time.speed(1000));
  while (state().at < state().positions.length - 1) {
    tab.page.dispatchClick('next');
    if (isSkipped && state().status === 'playing') tab.page.dispatchClick('next');
    await tab.during(tab.idle());
    await tab.until(() => state().status === 'waiting');
  }
  expect(state().failure).toBeNull();
  const { hash } = await tab.during(tab.page.swarmscope.share());
  await tab.leaveTab();
  return hash;
}

// Between them, they wait for time, hold Raft's messages and follow a request.
test.for(['worker-dies', 'leader-dies', 'routing-mesh'])('%s has the same events either way', async (scene) => {
  expect(await play(scene, true)).toBe(await play(scene, false));
});
