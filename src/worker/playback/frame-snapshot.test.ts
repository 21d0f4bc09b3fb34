import { expect, test } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { FrameSnapshot } from './frame-snapshot.ts';

const createWorld = () => ({ now: 0, executed: 0, lastEventId: 0, snapshot: () => ({}) as Snapshot });

test.each(['now', 'executed', 'lastEventId'] as const)('a snapshot is shared until %s changes', (field) => {
  const [frame, world] = [new FrameSnapshot(), createWorld()];
  const first = frame.of(world);
  expect(frame.of(world)).toBe(first);
  world[field]++;
  expect(frame.of(world)).not.toBe(first);
});

test('a snapshot is not shared with the next frame or another simulation', () => {
  const [frame, world] = [new FrameSnapshot(), createWorld()];
  const first = frame.of(world);
  frame.clear();
  const second = frame.of(world);
  expect(second).not.toBe(first);
  expect(frame.of(createWorld())).not.toBe(second);
});
