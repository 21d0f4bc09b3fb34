/** The requests on the time bar's track agree with the engine's state. */

import { expect } from '@playwright/test';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 }, colorScheme: 'light' });

const strip = (swarm) => swarm.page.locator('[data-drawing="requests"]');
const kill = (swarm) => swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
const run = (swarm, command) => swarm.page.evaluate((line) => window.swarmscope.run('node1', line), command);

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
const dips = (swarm) => columns(swarm, { 2: '0,0,0,0', 10: '251,203,107,255' });
/** The track takes the pointer for its canvas. */
const clickFailure = async (swarm) =>
  strip(swarm).click({ position: { x: (await failures(swarm))[0] + 1, y: 3 }, force: true });

test('failures stand where they were sent, and a click opens the request', async ({ swarm }) => {
  await swarm.open('./?paused');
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

test("the request inspector follows a client's failed request in the current view @long", async ({ swarm }) => {
  await swarm.open('./?paused&view=network');
  await swarm.advance(20);
  await kill(swarm);
  await swarm.advance(60);
  await expect.poll(() => failures(swarm)).not.toEqual([]);
  await clickFailure(swarm);
  await swarm.inspector.getByRole('button', { name: 'Follow this request' }).click();
  await expect(swarm.stage.locator('[data-followed-packet=drop]')).toContainText('node5');
  await expect(swarm.view('Network')).toHaveAttribute('aria-selected', 'true');
});

test('failures outlast an hour and a reload, and a branch from before them has none @long', async ({ swarm }) => {
  await swarm.open('./?paused');
  await swarm.advance(60);
  await kill(swarm);
  await swarm.advance(3600);
  await expect.poll(() => failures(swarm)).not.toEqual([]);
  await run(swarm, 'docker service scale -d web=5');
  await swarm.page.reload();
  await expect.poll(() => failures(swarm), { timeout: 40_000 }).not.toEqual([]);
  await strip(swarm).press('PageDown');
  await expect(strip(swarm)).toHaveAttribute('aria-valuetext', /failed/);
  await swarm.page.keyboard.press('Home');
  await expect(strip(swarm)).toHaveAccessibleName(/: 0 failed/);
  await run(swarm, 'docker service scale -d web=4');
  await swarm.advance(120);
  await expect.poll(() => failures(swarm)).toEqual([]);
});

for (const [order, replicas, marks] of [
  ['stop-first', 1, { fails: true, dips: false }],
  ['start-first', 1, { fails: false, dips: false }],
  ['stop-first', 6, { fails: false, dips: true }],
])
  test(`${order} with ${replicas} replicas has its own shape @long`, async ({ swarm }) => {
    await new LessonColumn(swarm).open('rolling-update');
    await swarm.page.evaluate(() => window.swarmscope.time.pause());
    await run(swarm, `docker service scale -d web=${replicas}`);
    await swarm.advance(15);
    await run(swarm, `docker service update -d --update-order ${order} --image nginx:1.27 web`);
    await swarm.advance(40);
    await expect(strip(swarm)).toHaveAttribute('aria-valuetext', /nginx:1.27/);
    expect({ fails: (await failures(swarm)).length > 0, dips: (await dips(swarm)).length > 0 }).toEqual(marks);
  });

test('an incident has no strip @long', async ({ swarm }) => {
  await swarm.open('./?lesson=incident-832477-hard');
  await swarm.page.evaluate(() => window.swarmscope.traffic(5, 'node1:80'));
  await swarm.advance(10);
  await expect(strip(swarm)).toHaveCount(0);
});

test('Clients and the bar keep one count when the rate changes, and Docker’s figure is explained @long', async ({
  swarm,
  page,
}) => {
  await swarm.open('./?paused');
  await kill(swarm);
  await swarm.advance(60);
  const [{ failed }] = (await swarm.snapshot()).network.loads;
  expect(failed).toBeGreaterThan(0);
  await page.getByRole('slider', { name: 'Request rate' }).press('ArrowRight');
  await expect.poll(async () => (await swarm.snapshot()).network.loads[0].perSecond).toBe(3);
  await expect(
    page.getByRole('region', { name: 'Clients' }).getByText(`${failed} failed so far`, { exact: true }),
  ).toBeVisible();
  await expect(strip(swarm)).toHaveAccessibleName(`Requests: ${failed} failed since the start`);

  await swarm.terminal('node1').enter('docker service ls');
  const notice = page.getByText('Docker says 7/6 for web, because it still counts tasks on nodes that are Down.');
  await expect(notice).toBeVisible();
  await page.keyboard.type('d');
  await expect(notice).toBeHidden();
});

test('a step with goals counts its own requests, in every place @long', async ({ swarm, page }) => {
  const lesson = new LessonColumn(swarm);
  const clients = page.getByRole('region', { name: 'Clients' });
  await lesson.open('rolling-update');
  await lesson.next.click();
  await lesson.answer([2]);
  await run(swarm, 'docker service update -d --image nginx:1.27 web');
  await lesson.advanceUntilDone();
  await expect(clients.getByText(/^[1-9]\d* failed in this step$/)).toBeVisible();
  await expect(strip(swarm)).toHaveAccessibleName(/ [1-9]\d* failed in this step/);
  await lesson.next.click();
  await expect(lesson.goals).toContainText('0 failed requests so far in this step');
  await expect(clients.getByText('0 failed in this step', { exact: true })).toBeVisible();
  await expect.poll(() => failures(swarm)).toEqual([]);
});
