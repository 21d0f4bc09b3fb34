/** The time bar's chapters, with Previous and Next. The map itself is tested in `track-map.test.ts`. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('an election can be dragged and stepped through in both directions', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  const track = timeBar.getByRole('slider', { name: 'Playhead' });
  const place = await track.boundingBox();
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  const steps = timeBar.getByRole('list', { name: 'Steps' });
  await expect(steps.locator('[aria-current]')).toHaveText('Leader fails');
  await swarm.advance(70);
  const election = steps.getByRole('listitem').filter({ hasText: /^Election \d+ ms$/ });
  const failure = steps.getByRole('listitem').filter({ hasText: 'Leader fails' });
  await expect(failure, 'a label far from the playhead waits').toHaveCSS('opacity', '0');
  await track.hover();
  await expect(failure).toHaveCSS('opacity', '1');
  const box = await election.boundingBox();
  expect(box.width).toBeGreaterThanOrEqual(100);

  const now = async () => (await swarm.snapshot()).now;
  const votesAfter = async (move) => {
    const before = await now();
    await move();
    await expect.poll(now).not.toBe(before);
    await swarm.painted();
    const votes = swarm.stage.locator('[data-flight=vote]');
    await expect(votes.first()).toBeAttached();
    return votes.evaluateAll((all) => all.map((vote) => Math.round(vote.getBoundingClientRect().x)));
  };
  const pointAt = (share) => page.mouse.move(box.x + share * box.width, box.y + box.height / 2);
  await pointAt(0);
  await page.mouse.down();
  const dragged = [];
  for (const share of [0.65, 0.75, 0.85, 0.75, 0.65]) dragged.push(String(await votesAfter(() => pointAt(share))));
  await page.mouse.up();
  expect(new Set(dragged).size).toBe(3);
  expect(dragged).toEqual(dragged.toReversed());
  await expect(election).toHaveAttribute('aria-current', 'step');
  await expect(timeBar.getByRole('button', { name: 'Back to now' })).toBeVisible();
  await expect(swarm.speedButton).toHaveAccessibleName(/Slow motion/);
  expect([await track.boundingBox(), await election.boundingBox()]).toEqual([place, box]);

  const request = await votesAfter(() => timeBar.getByRole('button', { name: 'Step back' }).click());
  const reply = await votesAfter(() => timeBar.getByRole('button', { name: 'Step forward' }).click());
  await expect(swarm.stage.locator('[data-flight=vote]').getByText('Vote granted')).toBeVisible();
  expect(await votesAfter(() => page.keyboard.press('PageUp'))).toEqual(request);
  expect(await votesAfter(() => page.keyboard.press('PageDown'))).toEqual(reply);
});

test('a drag that begins before the kill passes through the election @long', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  await swarm.advance(5);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await swarm.advance(70);
  const track = timeBar.getByRole('slider', { name: 'Playhead' });
  await track.press('Home');
  await expect(timeBar.locator('[aria-current]')).toHaveText('Setup');
  const election = timeBar.getByRole('listitem').filter({ hasText: /^Election/ });
  await expect(election).toBeVisible();
  const { x, y, width, height } = await election.boundingBox();
  await page.mouse.move((await track.boundingBox()).x + 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 3 });
  await page.mouse.up();
  await expect(election).toHaveAttribute('aria-current', 'step');
});

test('older actions are named or folded, and a released handle stays under the pointer @long', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  for (let replicas = 7; replicas < 22; replicas++) {
    await swarm.run('node1', `docker service scale -d web=${replicas}`);
    await swarm.advance(8);
  }
  const { x, y, width, height } = await timeBar.getByRole('slider', { name: 'Playhead' }).boundingBox();
  for (const share of [0.2, 0.35, 0.5, 0.8]) {
    const { now } = await swarm.snapshot();
    await page.mouse.move(x + 0.9 * width, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + share * width, y + height / 2);
    await page.mouse.up();
    await expect.poll(async () => (await swarm.snapshot()).now).not.toBe(now);
    await swarm.painted();
    await expect
      .poll(() =>
        page
          .locator('.track-playhead')
          .boundingBox()
          .then((box) => box.x + box.width / 2),
      )
      .toBeCloseTo(x + share * width, -1);
  }
  await timeBar.getByRole('link', { name: 'scale web=20' }).click();
  await expect.poll(async () => (await swarm.snapshot()).services[0].desired).toBe(19);
  await expect(timeBar.locator('[aria-current]')).toHaveText('scale web=20');
  await timeBar.getByRole('button', { name: /^\d+ earlier$/ }).click();
  await expect(swarm.inspector).toBeVisible();

  const fold = await timeBar.getByRole('button', { name: /^\d+ earlier$/ }).boundingBox();
  await page.mouse.move(fold.x + 200, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(fold.x + 30, y + height / 2);
  await page.mouse.up();
  await expect(timeBar.getByRole('button', { name: /^\d+ later$/ }), 'the fold opens').toBeVisible();
});
