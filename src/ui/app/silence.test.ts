import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { CHECK_MS, MAX_UNANSWERED_PINGS, watchSilence } from './silence.ts';

const LIMIT_MS = (MAX_UNANSWERED_PINGS + 1) * CHECK_MS;

function watched({ answers = false, hidden = false } = {}) {
  const state = { hidden, pings: 0, reports: [] as boolean[], speak: (): void => {} };
  watchSilence(
    {
      postMessage() {
        state.pings += 1;
        if (answers) state.speak();
      },
      addEventListener(_, listener) {
        state.speak = listener;
      },
    },
    () => state.hidden,
    (isSilent) => state.reports.push(isSilent),
  );
  return state;
}

describe('the watch on a worker', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('reports silence once, and its end', () => {
    const worker = watched();
    vi.advanceTimersByTime(LIMIT_MS - 1);
    expect(worker.reports).toEqual([]);
    vi.advanceTimersByTime(10 * LIMIT_MS);
    expect(worker.reports).toEqual([true]);
    worker.speak();
    expect(worker.reports).toEqual([true, false]);
  });

  it('accepts an idle worker that answers its pings', () => {
    const worker = watched({ answers: true });
    vi.advanceTimersByTime(10 * LIMIT_MS);
    expect(worker.reports).toEqual([]);
  });

  it('does not ping a worker that keeps sending', () => {
    const worker = watched();
    for (let check = 0; check < 20; check++) {
      worker.speak();
      vi.advanceTimersByTime(CHECK_MS);
    }
    expect(worker).toMatchObject({ pings: 0, reports: [] });
  });

  it('does not count the time in which the page was hidden', () => {
    const worker = watched({ hidden: true });
    vi.advanceTimersByTime(10 * LIMIT_MS);
    worker.hidden = false;
    vi.advanceTimersByTime(LIMIT_MS - 1);
    expect(worker.reports).toEqual([]);
  });
});
