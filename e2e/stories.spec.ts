/** The caption's controls. Which story is told when is tested in `src/worker/stories`. */
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const currentStep = (page) => page.getByRole('list', { name: 'Steps' }).locator('[aria-current=step]');

test('step by step, a story waits for Next or PageDown, also from the terminal @long', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.openRunning();
  await swarm.toggleStepByStep();
  await swarm.openTerminal('node1');
  await page.evaluate(() => void window.swarmscope.run('node1', 'docker service scale -d web=7'));
  await expect(currentStep(page)).toContainText('Desired state stored');
  await expect(button(page, 'Play')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText('The orchestrator creates web.7.');
  await expect(button(page, 'Play')).toBeVisible();
  await button(page, 'Next').click();
  await expect(currentStep(page)).toContainText('Tasks scheduled');
});

test('a recap is replayed without a branch, explained by Why?, and dismissed @long', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.open();
  await button(page, 'Kill web.3').click();
  await expect(caption).toContainText(/web\.3 on node\d exited with code 137\./);
  await swarm.advance(600);
  await expect(caption).toContainText('web.3 is running again');
  const recap = await caption.textContent();
  const { now } = await swarm.snapshot();

  await button(page, 'Replay').click();
  await expect(currentStep(page)).toContainText('Task ends');
  await expect(button(page, 'Back to now')).toBeVisible();
  await expect(caption).toHaveText(recap, { timeout: 20_000 });
  await expect(button(page, 'Back to now')).toBeHidden();
  expect((await swarm.snapshot()).now).toBe(now);
  expect((await page.evaluate(() => window.swarmscope.branches())).length).toBeLessThanOrEqual(1);

  await expect(button(page, 'What if…')).toBeVisible();
  await swarm.more('Dismiss the recap');
  await expect(caption).toContainText('A swarm of 5 nodes runs the web service.');
});

test('the caption options offer three levels and the rule with its source @long', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=7');
  await expect(caption).toContainText('web should have 7 replicas.');
  await swarm.more('Caption options');
  const options = page.getByRole('dialog', { name: 'Caption options' });
  await expect(options).toContainText('Source');
  await options.getByRole('radio', { name: /Engineer/ }).check();
  await page.keyboard.press('Escape');
  await expect(caption).toContainText(/\[service\.updated .*#\d+\]/);
  await swarm.more('Caption options');
  await options.getByRole('radio', { name: /Beginner/ }).check();
  await page.keyboard.press('Escape');
  await expect(caption).toContainText('The desired state is stored');
  await expect(caption).not.toContainText('7 replicas');
});

test('at every size the caption keeps its height, its whole text and at most three controls @long', async ({
  swarm,
}) => {
  const { page, caption } = swarm;
  await swarm.open();
  const captionBox = page.locator('[data-caption]');
  const heights = new Map();
  const check = async (situation) => {
    for (const size of [laptopSizes[0], laptopSizes[1], phoneSize]) {
      await page.setViewportSize(size);
      await swarm.painted();
      const controls = await page.locator('[data-caption]').getByRole('button').all();
      expect([2, 3], situation).toContain(controls.length);
      for (const control of controls) await expect(control).toBeInViewport({ ratio: 1 });
      await expect.poll(() => caption.evaluate((box) => box.scrollHeight - box.clientHeight), situation).toBe(0);
      await expectCleanLayout(caption, `${situation} at ${size.width}`);
      const { height } = await captionBox.boundingBox();
      expect(height).toBe(heights.get(size.width) ?? height);
      heights.set(size.width, height);
    }
  };
  await check('at rest');
  await button(page, 'Kill the leader').click();
  await expect(caption).toContainText('node1 is powered off.');
  await swarm.advance(30);
  await check('during a story');
  await swarm.advance(40);
  await check('with a recap');
  await swarm.run(
    'node2',
    'docker service create -d --name db --constraint node.role==worker --reserve-cpu 8 nginx:1.26',
  );
  await swarm.advance(5);
  await expect(caption).toContainText(/db\.1 stays Pending, .* Reserved per task: 8 CPUs\./);
  await check('with a long error');
  expect(heights.get(1366)).toBe(60);
});

test("a phone shows all of the caption's buttons @long", async ({ swarm, page }) => {
  await page.setViewportSize(phoneSize);
  await swarm.open('./?start=blog');
  await button(page, 'Kill node2').click();
  await swarm.advance(50);
  for (const name of ['Follow a failed request', 'Faults'])
    await expect(button(page, name)).toBeInViewport({ ratio: 1 });
});

test('on a phone, a caption of three lines keeps clear of the view tabs @long', async ({ swarm, page }) => {
  await page.setViewportSize(phoneSize);
  await swarm.open();
  await button(page, 'Kill the leader').click();
  await expect(swarm.caption).toContainText('node1 is powered off.');
  const tabs = (await page.getByRole('tablist', { name: 'View', exact: true }).boundingBox())!;
  const text = (await swarm.caption.locator('p > span').boundingBox())!;
  expect(text.y - (tabs.y + tabs.height)).toBeGreaterThanOrEqual(4);
});

test('two killed nodes are one story, whose second line says why voting fails', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.open('./?start=voting-app&visitors');
  await swarm.advance(20);
  await button(page, 'Kill node5').click();
  await swarm.advance(1);
  await button(page, 'Kill node4').click();
  await swarm.advance(8);
  await expect(caption).toHaveText(
    /^node5 and node4 are powered off\. .* Voting fails, because redis\.1 was on node4\.$/,
  );
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText(/node5.*node4/);
});
