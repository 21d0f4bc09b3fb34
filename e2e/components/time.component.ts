import { expectCleanLayout, laptopSizes, phoneSize } from '../support/layout-checks.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

const now = (swarm: WarmPage) => swarm.page.evaluate(() => window.swarmscope.time.now());

/** The clock's text in whole seconds. */
async function clockSeconds(swarm: WarmPage): Promise<number> {
  const [minutes, seconds] = (await swarm.clock.innerText()).split(':').map(Number);
  return Math.floor(minutes! * 60 + seconds!);
}

test('pause and play, by mouse and by keyboard', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.play();
  await expect(swarm.clock).toBeInViewport({ ratio: 1 });
  const from = await now(swarm);
  await expect.poll(() => now(swarm)).toBeGreaterThan(from);
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await swarm.painted();
  const stopped = (await swarm.snapshot()).now;
  await expect.poll(() => clockSeconds(swarm)).toBe(Math.floor(stopped / 1e6));
  await swarm.painted();
  expect((await swarm.snapshot()).now).toBe(stopped);

  await swarm.advance(12.5);
  expect((await swarm.snapshot()).now).toBe(stopped + 12.5e6);
  await expect.poll(() => clockSeconds(swarm)).toBe(Math.floor(stopped / 1e6 + 12.5));

  await swarm.blur();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect.poll(() => now(swarm)).toBeGreaterThan(stopped / 1e6 + 12.5);
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('speed is set by menu and by keyboard, and the menu shows an unlisted one', async ({ swarm }) => {
  const { page, speedButton } = swarm;
  await swarm.show();
  await expect(speedButton).toHaveText('×1');
  await page.keyboard.press('Alt+]');
  await expect(speedButton).toHaveText('×2');
  await page.keyboard.press('Alt+[');
  await page.keyboard.press('Alt+[');
  await expect(speedButton).toHaveText('×0.5');
  for (const speed of [100, 0.1]) {
    await swarm.chooseSpeed(speed);
    await expect(speedButton).toHaveText(`×${speed}`);
  }

  await page.evaluate(() => window.swarmscope.time.speed(500));
  await expect(speedButton).toHaveText('×500');
  await speedButton.click();
  await expect(page.getByRole('menuitemradio')).toHaveCount(7);
  await expect(page.getByRole('menuitemradio', { checked: true })).toHaveText('×500');
  await page.keyboard.press('Escape');
  const from = (await swarm.snapshot()).now;
  await swarm.play();
  await expect
    .poll(async () => (await swarm.snapshot()).now - from, 'a minute passes in moments')
    .toBeGreaterThan(60e6);
  await page.evaluate(() => window.swarmscope.time.pause());
});

test('a named bookmark leads back to its moment on its branch', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.openHistory();
  await swarm.advance(5);
  const first = (await swarm.snapshot()).now;
  await swarm.blur();
  await page.keyboard.press('Alt+m');
  await page.getByRole('textbox', { name: /^Name of the bookmark/ }).fill('before the storm');
  await swarm.fault('power-off', 'node4');
  await swarm.advance(20);
  await page.getByRole('button', { name: /^Go to \d/ }).click();
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(first);
  // Acting there begins a branch; the bookmark leads back to the one it was made on.
  await swarm.run('node1', 'docker service scale -d web=2');
  await swarm.advance(5);
  expect(await page.evaluate(() => window.swarmscope.branches())).toHaveLength(2);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('before the storm');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(first);
  await expect(page.getByRole('button', { name: 'Show branch 2' })).toBeVisible();
  await page.getByRole('button', { name: 'Delete the bookmark before the storm' }).click();
  await expect(page.getByRole('textbox', { name: /^Name of the bookmark/ })).toHaveCount(0);
});

test("a milestone's label stays sharp when it changes sides", async ({ swarm }) => {
  await swarm.show({ size: { width: 390, height: 844 } });
  const label = swarm.timeBar.getByText('web created');
  const dot = swarm.timeBar.locator(`.track-joint[data-at="${await label.getAttribute('data-at')}"]`);
  const isLeftOfDot = async () => (await label.boundingBox()).x < (await dot.boundingBox()).x;
  expect(await isLeftOfDot()).toBe(true);
  // Makes the browser draw the label on its first side.
  await label.screenshot();
  await swarm.advance(40);
  await expect.poll(isLeftOfDot).toBe(false);
  const moved = await label.screenshot();

  // Hiding the label discards what the browser has drawn of it.
  await label.evaluate((element) => element.setAttribute('hidden', ''));
  await swarm.timeBar.screenshot();
  await label.evaluate((element) => element.removeAttribute('hidden'));
  expect((await label.screenshot()).equals(moved), 'the label looks as if it were drawn anew').toBe(true);
});

test('dragging the playhead shows the past, and dragging it to the end returns to now', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.advance(60);
  const newest = (await swarm.snapshot()).now;
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  const dragTo = async (share: number) => {
    const { x, y, width, height } = (await playhead.boundingBox())!;
    await page.mouse.move(x + width * 0.8, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width * share, y + height / 2, { steps: 4 });
    await page.mouse.up();
  };
  await dragTo(0.5);
  await expect.poll(async () => (await swarm.snapshot()).now / newest).toBeCloseTo(0.5, 2);
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible();
  await dragTo(1.02);
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(newest);
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeHidden();
});

const strip = (swarm) => swarm.page.locator('[data-drawing="requests"]');

const kill = (swarm) => swarm.fault('power-off', 'node5');

/** Lists the x of the columns that have these colours, by row. */
const columns = (swarm, colours) =>
  strip(swarm).evaluate((canvas, rows) => {
    const { width, height } = canvas;
    const copy = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
    copy.drawImage(canvas, 0, 0);
    return [...Array(width).keys()].filter((x) =>
      rows.every(([y, rgba]) => copy.getImageData(x, Number(y), 1, 1).data.join() === rgba),
    );
  }, Object.entries(colours));

const failures = (swarm) => columns(swarm, { 6: '189,41,27,255' });

/** The track takes the pointer for its canvas. */
const clickFailure = async (swarm) =>
  strip(swarm).click({ position: { x: (await failures(swarm))[0] + 1, y: 3 }, force: true });

test('failures stand where they were sent, and a click opens the request', async ({ swarm }) => {
  await swarm.show();
  const playhead = swarm.page.getByRole('slider', { name: 'Playhead' });
  const bar = await swarm.timeBar.boundingBox();
  await swarm.advance(20);
  const { now: killedAt } = await swarm.snapshot();
  await kill(swarm);
  await swarm.advance(5);
  await expect(swarm.page.getByRole('region', { name: 'Clients' })).toContainText(/Some requests hang.*\d waiting/);
  await swarm.advance(55);
  const { network } = await swarm.snapshot();
  const [{ failed, failedBetween }] = network.loads;
  await expect(strip(swarm)).toHaveAccessibleName(`Requests: ${failed} failed since the start`);
  expect(await swarm.timeBar.boundingBox()).toEqual(bar);
  const { x: left, width } = await playhead.boundingBox();
  expect(await strip(swarm).boundingBox()).toMatchObject({ x: left, width });

  const timedOutAt = failedBetween.from + 10e6;
  const chapter = await swarm.timeBar.getByTitle('Node fails').boundingBox();
  const sentAtX = chapter.x - left + (chapter.width * (failedBetween.from - killedAt)) / 3e6;
  const barWidth = 14;
  await expect.poll(async () => Math.abs((await failures(swarm))[0] - sentAtX)).toBeLessThanOrEqual(barWidth + 1);
  await clickFailure(swarm);
  await expect(swarm.page.locator('[data-selection^="flow:"]')).toContainText('The request failed.');
  expect((await swarm.snapshot()).now).toBe(timedOutAt);
  await expect(swarm.stage.locator('[data-flight="request"]')).toHaveText(['✕ timed out']);
  await expect(strip(swarm)).toHaveAccessibleName(/: 1 failed/);
  await strip(swarm).press('ArrowLeft');
  await expect.poll(async () => (await swarm.snapshot()).now).toBeLessThan(timedOutAt - 2e6);
});

async function reviewTwoKills(swarm: WarmPage): Promise<void> {
  const { inspector } = swarm;
  const button = (name: RegExp) => inspector.getByRole('button', { name });
  for (const host of ['node1', 'node5']) {
    await swarm.fault('power-off', host);
    await swarm.advance(60);
  }
  await swarm.openHistory();
  const mark = inspector.locator('[aria-current="time"]');
  await expect(mark).toHaveText('You are here: now');
  await button(/^Go to before: .*node5/).click();
  await expect
    .poll(async () => (await swarm.snapshot()).machines.map(({ power }) => power))
    .toEqual([false, true, true, true, true]);
  await expect(mark.locator('+ li')).toContainText('node5');

  await button(/^\d.*node1/).click();
  await button(/^Election/).click();
  await button(/voted for/)
    .first()
    .click();
  await expect(inspector.getByRole('tabpanel', { name: 'Why' })).toContainText('You powered off node1');
  await button(/^Back to the history/).click();
  await expect(button(/voted for/).first()).toBeInViewport();
}

test('an action leads to just before it, and through a step to an event and its causes', async ({ swarm }) => {
  await swarm.show();
  await reviewTwoKills(swarm);
  await swarm.inspector.getByRole('searchbox').fill('kill node5');
  await expect(swarm.inspector.getByRole('button', { name: /^Go to before/ })).toHaveCount(1);
});

const currentStep = (page) => page.getByRole('list', { name: 'Steps' }).locator('[aria-current=step]');

test('step by step, a story waits for Next or PageDown, also from the terminal', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.show();
  await swarm.play();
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

test('a recap is replayed without a branch, explained by Why?, and dismissed', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.show();
  await button(page, 'Kill web.3').click();
  await expect(caption).toContainText(/web\.3 on node\d exited with code 137\./);
  await swarm.advance(600);
  await expect(caption).toContainText('web.3 is running again');
  const recap = await caption.textContent();
  const { now } = await swarm.snapshot();

  // The replay runs by the wall clock, so its first step is looked for in every frame.
  await Promise.all([
    page.waitForFunction(() => document.querySelector('[aria-current=step]')?.textContent?.includes('Task ends')),
    button(page, 'Replay').click(),
  ]);
  await expect(caption).toHaveText(recap, { timeout: 60_000 });
  await expect(button(page, 'Back to now')).toBeHidden();
  expect((await swarm.snapshot()).now).toBe(now);
  expect((await page.evaluate(() => window.swarmscope.branches())).length).toBeLessThanOrEqual(1);

  await expect(button(page, 'What if…')).toBeVisible();
  await swarm.more('Dismiss the recap');
  await expect(caption).toContainText('A swarm of 5 nodes runs the web service.');
});

test('the caption options offer three levels and the rule with its source', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.show();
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

test('at every size the caption keeps its height, its whole text and at most three controls', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.show();
  const captionBox = page.locator('[data-caption]');
  const heights = new Map();
  const check = async (situation) => {
    for (const size of [laptopSizes[0], laptopSizes[1], phoneSize]) {
      await swarm.resize(size);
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

test('on a phone, a caption of three lines keeps clear of the view tabs', async ({ swarm, page }) => {
  await swarm.show({ size: phoneSize });
  await button(page, 'Kill the leader').click();
  await expect(swarm.caption).toContainText('node1 is powered off.');
  const tabs = (await page.getByRole('tablist', { name: 'View', exact: true }).boundingBox())!;
  const text = (await swarm.caption.locator('p > span').boundingBox())!;
  expect(text.y - (tabs.y + tabs.height)).toBeGreaterThanOrEqual(4);
});
