import { expect, it } from 'vitest';
import { MANAGER_COUNTS, quorumOf, toleratedFailures } from './quorum.ts';

it('needs more than half of the managers', () => {
  expect(MANAGER_COUNTS.map(quorumOf)).toEqual([1, 2, 2, 3, 3, 4, 4]);
  expect(MANAGER_COUNTS.map(toleratedFailures)).toEqual([0, 0, 1, 1, 2, 2, 3]);
});
