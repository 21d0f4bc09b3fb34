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
  await expect(swarm.speedButton).toContainText('Slow motion');
  expect([await track.boundingBox(), await election.boundingBox()]).toEqual([place, box]);

  const request = await votesAfter(() => timeBar.getByRole('button', { name: 'Previous moment' }).click());
  const reply = await votesAfter(() => timeBar.getByRole('button', { name: 'Next moment' }).click());
  await expect(swarm.stage.locator('[data-flight=vote]').getByText('Vote granted')).toBeVisible();
  expect(await votesAfter(() => page.keyboard.press('PageUp'))).toEqual(request);
  expect(await votesAfter(() => page.keyboard.press('PageDown'))).toEqual(reply);
});
