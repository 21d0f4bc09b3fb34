import { expect, test } from 'vitest';
import { shortenCommand } from './shorten-command.ts';

test.each([
  [40, 'update --replicas=3 --image nginx:1.27'],
  [30, 'update --replicas=3 …'],
  [27, 'update --replicas=3 …'],
  [15, 'update …'],
  [3, '…'],
])('%i characters leave %j', (max, expected) => {
  expect(shortenCommand('update --replicas=3 --image nginx:1.27', max)).toBe(expected);
});
