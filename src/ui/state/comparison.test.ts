import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { create } from 'zustand';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type ClusterState, useCluster } from './cluster-store.ts';
import { compareBranch, useComparison } from './comparison.ts';

vi.mock('./worker-client.ts', () => ({
  call: async () => ({}),
  hasOwnWorker: () => true,
  onMessage: () => {},
  openComparisonPort: (port: MessagePort) => port.close(),
}));

vi.mock('./activity/first-record.ts', () => ({ usesBrowserHistory: () => false, isAutosaved: () => false }));

const snapshotAt = (now: number): Snapshot => ({ now }) as Snapshot;
const other = create<ClusterState>()(() => useCluster.getInitialState());
let detach: () => void;

beforeEach(async () => {
  vi.useFakeTimers();
  vi.stubGlobal('window', {});
  useCluster.setState({ branch: 2, snapshot: snapshotAt(1) });
  other.setState({ branch: 1, snapshot: snapshotAt(1) });
  await compareBranch(1);
  detach = window.swarmscopeBeside!.attach(other);
});

afterEach(() => {
  detach();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('the compared snapshots follow a change on the left side alone', () => {
  const snapshot = snapshotAt(1);
  useCluster.setState({ snapshot });
  vi.runAllTimers();
  expect(useComparison.getState().snapshots?.left).toBe(snapshot);
});

test('the sides are named after the branches that they show now', () => {
  useCluster.setState({ branch: 1 });
  other.setState({ branch: 2 });
  vi.runAllTimers();
  expect(useComparison.getState().active).toMatchObject({
    title: 'Branch 1 vs. branch 2',
    left: 'Branch 1',
    right: 'Branch 2',
  });
});
