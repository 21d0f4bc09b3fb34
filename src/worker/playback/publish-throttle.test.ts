import { expect, test } from 'vitest';
import { PublishThrottle } from './publish-throttle.ts';

test.each([
  [3, 0],
  [10, 40],
  [900, 60],
])('a delta that took %i ms is followed by a pause of %i ms', (cost, pause) => {
  const throttle = new PublishThrottle();
  throttle.note(1000 - cost, 1000);
  const waits = Array.from({ length: 100 }, (_, ms) => ms);
  expect(waits.find((ms) => throttle.isDue(1000 + ms))).toBe(pause);
});
