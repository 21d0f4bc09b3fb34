// @module-tag slow
import { describe, expect, it } from 'vitest';
import { fitRing } from './ring-layout.ts';
import { detailsWidthBeside, minRingHeight } from './ring-space.ts';

describe('the room for the ring', () => {
  it('leaves the details their best width while the ring fits beside them', () => {
    expect(detailsWidthBeside(3, 911, 213)).toBe(500);
    expect(detailsWidthBeside(7, 1366, 191)).toBe(656);
  });

  it('narrows the details for more managers', () => {
    expect(detailsWidthBeside(5, 911, 213)).toBeLessThan(500);
    expect(detailsWidthBeside(7, 1006, 191)).toBeLessThan(400);
  });

  it('puts the details below a ring that needs the whole width', () => {
    expect(detailsWidthBeside(7, 911, 191)).toBeNull();
  });

  it('keeps the details beside a ring that has to scroll anyway', () => {
    expect(detailsWidthBeside(15, 1366, 191)).toBe(656);
  });

  it.each([1, 2, 3, 4, 5, 6, 7])('shows all of %i managers in every low view of a laptop', (count) => {
    for (const width of [820, 911, 997, 1006, 1280, 1366]) {
      for (const height of [168, 191, 213, 238, 288, 335]) {
        const ringWidth = width - (detailsWidthBeside(count, width, height) ?? 0);
        const ringHeight = Math.max(height, minRingHeight(count, ringWidth));
        expect(fitRing(count, ringWidth, ringHeight, 32), `${width}x${height}`).not.toBeNull();
      }
    }
  });
});
