import { expect, it } from 'vitest';
import { endpoint } from '../../../testing/fixtures/network/gossip-cluster.ts';
import { hashOf } from './keyed-list.ts';
import { emptyTable, isNewer, putEntry, withdrawEntry } from './tables.ts';

const row = (ltime: number) =>
  ({
    table: 'endpoint_table',
    key: 'e1',
    id: 'endpoint_table/e1',
    hash: hashOf('endpoint_table/e1'),
    node: 'n1',
    ltime,
    deleted: false,
    value: endpoint('web.1', '10.0.1.3'),
  }) as const;

it("a row is ignored when a node that missed its owner's leave relays it again", () => {
  const table = emptyTable('net');
  putEntry(table, row(5), 0);
  withdrawEntry(table, row(5), 0);
  expect(isNewer(table, row(5))).toBe(false);
  expect(isNewer(table, row(6)), 'a newer one is').toBe(true);
  const same = emptyTable('net');
  putEntry(same, { ...row(5), deleted: true }, 0);
  expect(table.digest).toBe(same.digest);
});
