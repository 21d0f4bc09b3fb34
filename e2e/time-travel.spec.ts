/** Time travel: scrubbing, stepping back, and jumping to events and tasks. Acting in the past creates a branch. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

const button = (swarm: SwarmPage, name: string | RegExp) => swarm.page.getByRole('button', { name });
const faultRow = (swarm: SwarmPage) => swarm.inspector.getByRole('button', { name: /You powered off node1/ });
const branches = (swarm: SwarmPage) => swarm.page.evaluate(() => window.swarmscope.branches());
const power = async (swarm: SwarmPage) => (await swarm.snapshot()).machines.map((machine) => machine.power);

/** Advances 12 s, powers the leader off and advances another 30 s. Returns the time of the power cut. */
async function loseLeader(swarm: SwarmPage): Promise<number> {
  await swarm.open();
  await swarm.advance(12);
  const { now } = await swarm.snapshot();
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(30);
  await swarm.painted();
  return now;
}

test('scrubbing shows each past moment, and one key returns to the present @long', async ({ swarm }) => {
  const { page } = swarm;
  const off = await loseLeader(swarm);
  const newest = (await swarm.snapshot()).now;
  await expect(button(swarm, 'Back to now')).toBeHidden();
  const box = (await page.getByRole('slider', { name: 'Playhead' }).boundingBox())!;
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + box.width - 50, y);
  await page.mouse.down();
  for (const share of [0.8, 0.6, 0.4, 0.1]) await page.mouse.move(box.x + box.width * share, y);
  await page.mouse.up();
  await expect(button(swarm, 'Back to now')).toBeVisible();
  await expect.poll(async () => (await swarm.snapshot()).now).toBeLessThan(newest - 15e6);
  await swarm.blur();
  await page.keyboard.press('Alt+n');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(newest);
  await expect(button(swarm, 'Back to now')).toBeHidden();

  await page.keyboard.press('Alt+<');
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(off);
  expect(await power(swarm)).toEqual([true, true, true, true, true]);
  await expect(swarm.card('node1')).toContainText('Leader');
  // Step forward again, event by event.
  await page.keyboard.press('Alt+.');
  await expect.poll(() => power(swarm)).toEqual([false, true, true, true, true]);
  await expect(swarm.card('node1')).toContainText('Powered off');
  await page.keyboard.press('Alt+,');
  await expect.poll(() => power(swarm)).toEqual([true, true, true, true, true]);
});

test('an event leads to its moment, and a task to when it was created @long', async ({ swarm }) => {
  const off = await loseLeader(swarm);
  await swarm.openHistory();
  await swarm.inspector.getByRole('searchbox').fill('You powered off');
  await faultRow(swarm).first().click();
  await button(swarm, 'Just before it').click();
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(off);
  expect((await power(swarm))[0]).toBe(true);
  await button(swarm, 'Go to this event').click();
  await expect.poll(async () => (await power(swarm))[0]).toBe(false);

  await button(swarm, 'Back to now').click();
  await expect.poll(async () => (await swarm.snapshot()).now).toBeGreaterThan(off);
  await swarm.advance(60);
  await swarm.painted();
  const task = (await swarm.snapshot()).tasks.find(({ createdAt }) => createdAt > off)!;
  await swarm.clickOn(`task:${task.id}`);
  await swarm.inspector.getByText('More details').click();
  await button(swarm, 'Go to its creation').click();
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(task.createdAt);
});

test('acting in the past begins a branch, and the other one is kept @medium', async ({ swarm }) => {
  const { page } = swarm;
  const off = await loseLeader(swarm);
  const newest = (await swarm.snapshot()).now;
  await page.evaluate((moment) => window.swarmscope.time.look(moment), off / 1e6 - 3);
  await page.evaluate(() => window.swarmscope.run('node1', 'docker service scale -d web=3'));
  await swarm.advance(40);
  await swarm.painted();
  expect(await power(swarm)).toEqual([true, true, true, true, true]);
  expect((await swarm.snapshot()).services[0]).toMatchObject({ desired: 3, running: 3 });
  // Events of the other branch do not appear in this one.
  await swarm.openHistory();
  await swarm.inspector.getByRole('searchbox').fill('You powered off');
  await swarm.painted();
  await expect(faultRow(swarm)).toHaveCount(0);

  await button(swarm, 'Show branch 1').click();
  await expect.poll(() => power(swarm)).toEqual([false, true, true, true, true]);
  expect((await swarm.snapshot()).now).toBe(newest);
  await expect(faultRow(swarm).first()).toBeVisible();
  const known = await branches(swarm);
  expect(known[1]!.from!.branch).toBe(1);
  expect(known[1]!.from!.at).toBeCloseTo(off / 1e6 - 3, 6);
  await expect(button(swarm, 'Show branch 2')).toBeVisible();
});
