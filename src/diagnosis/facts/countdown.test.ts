import { expect, test } from 'vitest';
import { isCountdownIdle } from './countdown.ts';

test('only the node that has failed counts down, not one that is looking for another manager', () => {
  const snapshot = { findings: [{ code: 'node-silent', subject: { id: 'failed' } }] };
  const isIdle = (id) => isCountdownIdle({ id, silence: { heardAt: 0, downAt: 15e6, periods: 3 } }, snapshot);
  expect([isIdle('failed'), isIdle('working')]).toEqual([false, true]);
});
