import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { spanText } from '../../diagnosis/words/span-text.ts';
import { decimalsFor, rateText, setWallClock, timeText } from './time-text.ts';

describe('times', () => {
  it.each([
    [56_620_000, 2, '0:56.62'],
    [0, 2, '0:00.00'],
    [-5, 0, '0:00'],
    [61_999_999, 2, '1:01.99'],
    [3_723_400_000, 1, '1:02:03.4'],
    [31_004_100, 4, '0:31.0041'],
  ])('%d µs with %d decimals: %s', (at, decimals, text) => {
    expect(timeText(at, decimals)).toBe(text);
  });
  it.each([
    [1, '×1'],
    [0.02, '×0.02'],
    [0.001, '×0.001'],
    [1000, '×1000'],
    [2.5, '×2.5'],
  ])('rate %d: %s', (rate, text) => {
    expect(rateText(rate)).toBe(text);
  });
  it.each([
    [350, '350 µs'],
    [1500, '1.5 ms'],
    [13_400_000, '13.4 s'],
    [125_000_000, '2 min 5 s'],
    [7_260_000_000, '2 h 1 min'],
    [90 * 86_400_000_000, '90 days'],
    [51 * 3_600_000_000, '2 days 3 h'],
  ])('span %d: %s', (span, text) => {
    expect(spanText(span)).toBe(text);
  });
  it('shows more decimals the slower time runs', () => {
    expect([1000, 10, 1, 0.01, 0.001, 0.000_05].map(decimalsFor)).toEqual([0, 1, 2, 3, 4, 6]);
  });
});

it('gives wall-clock times for a watched swarm, with the date if it is not today', () => {
  const connected = new Date(2026, 2, 14, 9, 5, 0);
  vi.setSystemTime(connected);
  setWallClock(connected.getTime());
  onTestFinished(() => {
    setWallClock(null);
    vi.useRealTimers();
  });
  expect(timeText(67.8e6)).toBe('09:06:07');
  expect(timeText(-86_400e6)).toBe('Mar 13, 2026 09:05:00');
});
