import { expect, it } from 'vitest';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Heartbeat } from '../../state/heartbeats.ts';
import { heartbeatRows, statusText } from './heartbeats.ts';

const SECOND = 1_000_000;
const swarm = (count: number, silent: string): Snapshot => {
  const names = Array.from({ length: count }, (_, index) => `node${index + 1}`);
  const silence = { heardAt: 20 * SECOND, downAt: 35 * SECOND, periods: 3 };
  return {
    now: 31 * SECOND,
    machines: names.map((name) => ({ name, sessionWith: 'node1' })),
    nodes: names.map((machine) => ({ machine, state: 'ready', ...(machine === silent && { silence }) })),
  } as unknown as Snapshot;
};
const beat = (from: string, at: number, more: Partial<Heartbeat> = {}): Heartbeat => ({
  from,
  at: at * SECOND,
  to: 'node1',
  isLost: false,
  ...more,
});

it('lists the heartbeats that were sent and those that were missed', () => {
  const beats = [beat('node2', 5), beat('node2', 20), beat('node3', 21, { isLost: true })];
  const rows = heartbeatRows(swarm(3, 'node2'), beats, 10 * SECOND);
  expect(
    rows.map(({ machine, heartbeats: beats }) => [machine, beats.map(({ at, isLost }) => [at / SECOND, isLost])]),
  ).toEqual([
    ['node1', []],
    ['node2', [[20, false]]],
    ['node3', [[21, true]]],
  ]);
  expect(rows.map(({ grace }) => grace?.missed.map((at) => at / SECOND))).toEqual([undefined, [25, 30], undefined]);
  expect(rows.map((row) => statusText(row, 31 * SECOND))).toEqual(['', 'Down in 4 s', '']);
});

it('lists only the silent nodes of a large cluster', () => {
  expect(heartbeatRows(swarm(50, 'node17'), [], 0).map(({ machine }) => machine)).toEqual(['node17']);
});

it('lists the nodes of a large cluster that are Down once their countdown has ended', () => {
  const large = swarm(50, '');
  const nodes = large.nodes.map((node, index) => (index === 16 ? { ...node, state: 'down' as const } : node));
  expect(heartbeatRows({ ...large, nodes }, [], 0).map(({ machine }) => machine)).toEqual(['node17']);
});

it('shows no countdown that a leader without a majority runs', () => {
  const snapshot = { ...swarm(3, 'node2'), findings: [{ code: 'quorum-lost' }] } as unknown as Snapshot;
  expect(heartbeatRows(snapshot, [], 0).map((row) => statusText(row, snapshot.now))).toEqual(['', '', '']);
});
