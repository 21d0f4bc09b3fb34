// @module-tag slow
import { describe, expect, it } from 'vitest';
import { overlaps } from '../../state/geometry.ts';
import { distanceToBox, layoutRing } from './ring-layout.ts';

describe('the ring', () => {
  it.each([1, 2, 3, 4, 5, 6, 7])('fits %i managers into the smallest laptop window without scrolling', (count) => {
    expect(layoutRing(count, 660, 290, 32)).toMatchObject({ width: 660, height: 290 });
  });

  it.each([1, 2, 3, 4, 5])('fits %i managers above a tall terminal, also beside a lesson', (count) => {
    for (const width of [710, 518]) expect(layoutRing(count, width, 188, 32)).toMatchObject({ width, height: 188 });
  });

  it.each([6, 7])('fits %i managers above a tall terminal', (count) => {
    expect(layoutRing(count, 710, 188, 32)).toMatchObject({ width: 710, height: 188 });
  });

  it.each([1, 3, 5, 7])('grows only downwards for %i managers on a phone', (count) => {
    expect(layoutRing(count, 390, 290, 44).width).toBe(390);
  });

  it.each([3, 7, 15, 40])('keeps %i managers and their buttons apart and inside', (count) => {
    const { positions, radius, width, height } = layoutRing(count, 500, 290, 32);
    expect(positions).toHaveLength(count);
    for (const own of positions) {
      const { x, y, w, h } = own.button;
      expect(Math.min(x, y, width - x - w, height - y - h)).toBeGreaterThanOrEqual(0);
      for (const other of positions.filter((one) => one !== own)) {
        expect(distanceToBox(other.center, own.button)).toBeGreaterThan(radius);
        expect(overlaps(other.button, own.button)).toBe(false);
      }
    }
  });
});
