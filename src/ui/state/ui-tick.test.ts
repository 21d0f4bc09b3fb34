import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useCluster } from './cluster-store.ts';
import { onTick } from './ui-tick.ts';
import { timeAtStart } from './virtual-now.ts';

const page = Object.assign(new EventTarget(), { hidden: false });
const draw = vi.fn();

function ticksIn(ms: number): number {
  draw.mockClear();
  vi.advanceTimersByTime(ms);
  return draw.mock.calls.length;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('document', page);
  return onTick(draw);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('the tick rests while time is paused or the page is hidden, and comes back', () => {
  useCluster.setState({ time: { ...timeAtStart, playing: false } });
  expect(ticksIn(2000)).toBeGreaterThan(0);
  expect(ticksIn(2000)).toBe(0);
  useCluster.setState({ time: timeAtStart });
  expect(ticksIn(2000)).toBeGreaterThan(0);
  page.hidden = true;
  expect(ticksIn(2000)).toBe(0);
  page.hidden = false;
  page.dispatchEvent(new Event('visibilitychange'));
  expect(ticksIn(2000)).toBeGreaterThan(0);
});
