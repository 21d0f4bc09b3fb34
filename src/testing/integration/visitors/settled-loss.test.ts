// A shortfall is `missing` or `uncounted` while its figure still moves, and becomes `lost` in one step.
import { expect, test } from 'vitest';
import { Visited } from '../../fixtures/visited.ts';

test.each([
  { service: 'db', changes: 1 },
  { service: 'redis', changes: 0 },
])('the lost votes change $changes times after the node of $service dies', async ({ service, changes }) => {
  const user = new Visited('voting-app');
  await user.wait(20);
  user.powerOff(user.containerOf(service)!.host);
  const figures = [0];
  for (let step = 0; step < 300; step++) {
    await user.wait(0.2);
    if (user.tally.lost !== figures.at(-1)) figures.push(user.tally.lost);
  }
  expect(figures).toHaveLength(changes + 1);
});
