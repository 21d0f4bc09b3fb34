import { expect, test } from 'vitest';
import { actionName } from './action-name.ts';

test('a partition has one word on the time bar, and names its nodes in full', () => {
  const action = { kind: 'fault', fault: { kind: 'partition', machines: ['node1', 'node5'] } } as const;
  expect(actionName(action)).toMatch(/^partition node1.*node5 from the other nodes$/);
  expect(actionName(action, true)).toBe('partition');
});
