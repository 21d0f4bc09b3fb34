import { expect, test } from 'vitest';
import { NodeHistory } from './node-history.ts';

const FULL = ['input.fault', { kind: 'disk-full' }];
const FREED = ['input.fault', { kind: 'disk-mend' }];
const FAILED = ['manager.failed', { error: 'no space left on device' }];
const STARTED = ['manager.started', {}];

test.each([
  ['is forgotten once the disk is freed under a manager that runs again', [FULL, FAILED, STARTED, FREED], undefined],
  ['keeps its first time while the manager stays stopped', [FULL, FAILED, STARTED, FAILED, FREED], 2],
])('a failure on a full disk %s', (_, events, id) => {
  const history = new NodeHistory();
  for (const [index, [kind, data]] of events.entries()) {
    const event = { id: index + 1, at: index, kind, data, machine: 'node1', objects: [] };
    history.note(event, event);
  }
  expect(history.machines.get('node1').managerFailed?.id).toBe(id);
});
