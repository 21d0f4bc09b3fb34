import { afterEach, expect, test, vi } from 'vitest';
import { noteTime, resetVirtualNow, timeAtStart, virtualNow } from './virtual-now.ts';

afterEach(() => vi.restoreAllMocks());

test('the clock follows an Undo back while time plays, and runs on from there', () => {
  const wall = vi.spyOn(performance, 'now').mockReturnValue(0);
  resetVirtualNow({ ...timeAtStart, now: 60e6 });
  expect(virtualNow()).toBe(60e6);
  noteTime({ ...timeAtStart, now: 10e6 });
  expect(virtualNow()).toBe(10e6);
  wall.mockReturnValue(100);
  expect(virtualNow()).toBe(10.1e6);
});
