import { expect, test } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { BranchView } from '../../protocol/worker-messages.ts';
import { useCluster } from '../state/cluster-store.ts';
import { connectWorker } from '../state/worker-client.ts';
import { useLastCommand } from './last-command.tsx';

function show(eventCount: number, newest: number | null): void {
  useCluster.setState(({ time }) => ({ snapshot: { eventCount } as Snapshot, time: { ...time, newest } }));
}

const run = (): void =>
  connectWorker({ postMessage() {}, onmessage: null }, [{ type: 'ran', host: 'node1', command: 'docker ps' }]);
const shown = () => useLastCommand.getState().last?.command;

test('the last command is not shown at a moment before it', () => {
  show(10, null);
  run();
  show(20, null);
  show(15, 20);
  expect(shown()).toBe('docker ps');
  show(5, 20);
  expect(shown()).toBeUndefined();
});

test('the last command is shown on the branch that it began, and not on another', () => {
  show(5, 20);
  run();
  useCluster.setState({ branch: 2, branches: [{ id: 1 }, { id: 2 }] as BranchView[] });
  show(6, null);
  expect(shown()).toBe('docker ps');
  useCluster.setState({ branch: 1 });
  expect(shown()).toBeUndefined();
});
