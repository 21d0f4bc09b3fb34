import { expect, test } from 'vitest';
import { meetsConstraints } from './meets-constraints.ts';

const node = { id: 'n1', machine: 'pi', role: 'worker', address: '10.0.0.1', labels: {} };
const watched = { machineNamed: () => ({ known: 'node', architecture: 'aarch64' }) };

test.each([
  ['node.platform.arch==aarch64', true],
  ['node.platform.arch==x86_64', false],
  ['node.platform.os==windows', true],
])('on a watched ARM node, %s counts as met: %s', (constraint, isMet) => {
  expect(meetsConstraints([constraint], node, watched)).toBe(isMet);
});
