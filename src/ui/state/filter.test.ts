import { expect, test } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { filterSnapshot } from './filter.ts';

const snapshot = {
  machines: [{ name: 'node1' }, { name: 'node2' }],
  nodes: [
    { machine: 'node1', labels: { zone: 'EU' } },
    { machine: 'node2', labels: {}, engineLabels: { disk: 'ssd' } },
  ],
  services: [
    { id: 'a', name: 'web' },
    { id: 'b', name: 'shop_db', stack: 'shop', labels: { tier: 'data' } },
  ],
  tasks: [
    { id: 'web.1', serviceId: 'a' },
    { id: 'db.1', serviceId: 'b' },
  ],
} as unknown as Snapshot;

test.each([
  ['WE', 'node1 node2 web web.1'],
  ['node2', 'node2 web shop_db web.1 db.1'],
  ['web node1', 'node1 web web.1'],
  ['stack=shop', 'node1 node2 shop_db db.1'],
  ['label=tier', 'node1 node2 shop_db db.1'],
  ['zone=eu', 'node1 web shop_db web.1 db.1'],
  ['label=disk=ssd', 'node2 web shop_db web.1 db.1'],
  ['zone=us', ''],
  ['=', ''],
])('the filter "%s" shows: %s', (text, expected) => {
  const { machines, services, tasks } = filterSnapshot(snapshot, text);
  expect([...[...machines, ...services].map(({ name }) => name), ...tasks.map(({ id }) => id)].join(' ')).toBe(
    expected,
  );
});

test('unchanged rows keep their identity', () => {
  expect(filterSnapshot(snapshot, ' ')).toBe(snapshot);
  expect(filterSnapshot({ ...snapshot }, 'web').tasks).toBe(filterSnapshot({ ...snapshot }, 'web').tasks);
});
