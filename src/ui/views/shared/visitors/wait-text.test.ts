// @module-tag slow
import { expect, test } from 'vitest';
import { Visited } from '../../../../testing/fixtures/visited.ts';
import { briefRemarkOn } from './remarks.ts';
import { waitText } from './wait-text.ts';

test('the wait follows the queues: of all tasks, of the old ones, and of none', async () => {
  const user = new Visited('voting-app', { perSecond: 40 });
  const text = (): string | null => waitText(user.world.snapshot(), user.applications[0]);
  await user.wait(2);
  expect(text()).toBeNull();
  await user.ok('node1', 'docker service update -d --label-add swarmscope.cpu=200ms vote');
  await user.wait(15);
  expect(briefRemarkOn(user.applications[0]!, { wait: text() }).text).toMatch(/^Visitors wait [3-6] s$/);
  await user.ok('node1', 'docker service scale vote=5');
  expect(text()).toMatch(/^Some visitors wait \d s$/);
  await user.wait(20);
  expect(text()).toBeNull();
});

test("no client waits for a worker's queue", async () => {
  const user = new Visited('voting-app', { perSecond: 40 });
  await user.ok('node1', 'docker service update -d --label-add swarmscope.cpu=2s worker');
  await user.wait(10);
  expect(waitText(user.world.snapshot())).toBeNull();
});
