import { expect, it } from 'vitest';
import { axisStep } from './time-axis.ts';

it.each([
  [12e6, 1250, 1e6],
  [30e6, 1250, 5e6],
  [60e6, 200, 30e6],
  [3600e6, 1250, 300e6],
])('a span of %d µs on %d px has a label every %d µs', (span, width, step) => {
  expect(axisStep(span, width)).toBe(step);
});
