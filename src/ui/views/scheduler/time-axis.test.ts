import { expect, it } from 'vitest';
import { axisStep } from './time-axis.ts';

it.each([
  [30e6, 1250, 5e6, 0],
  [1e6, 1250, 0.1e6, 1],
  [0.24e6, 1250, 20_000, 2],
  [3600e6, 1250, 300e6, 0],
])('a span of %d µs on %d px has a label every %d µs', (span, width, step, decimals) => {
  expect(axisStep(span, width)).toEqual({ step, decimals });
});
