import { describe, expect, it } from 'vitest';
import type { Point } from '../../../state/geometry.ts';
import { completedStroke, isInside, sideOf } from './stroke.ts';

const at = (x: number, y: number): Point => ({ x, y });
const circle = Array.from({ length: 24 }, (_, step) =>
  at(100 + 50 * Math.cos((step / 23) * 2 * Math.PI), 100 + 50 * Math.sin((step / 23) * 2 * Math.PI)),
);

describe('a stroke', () => {
  it('divides the whole view, however short it is', () => {
    const stroke = completedStroke([at(100, 100), at(100, 140)]);
    const left = [at(0, 0), at(90, 500), at(99, 120)].map((point) => sideOf(stroke, point));
    const right = [at(101, 120), at(700, 3), at(150, 900)].map((point) => sideOf(stroke, point));
    expect(new Set(left).size).toBe(1);
    expect(new Set(right).size).toBe(1);
    expect(left[0]).not.toBe(right[0]);
  });

  it('follows its bends', () => {
    const stroke = completedStroke([at(0, 100), at(100, 100), at(100, 200), at(200, 200)]);
    expect(sideOf(stroke, at(50, 150))).toBe(sideOf(stroke, at(50, 400)));
    expect(sideOf(stroke, at(150, 150))).toBe(sideOf(stroke, at(150, 20)));
    expect(sideOf(stroke, at(50, 150))).not.toBe(sideOf(stroke, at(150, 150)));
  });

  it('that is closed has an inside', () => {
    const stroke = completedStroke(circle);
    expect(sideOf(stroke, at(100, 100))).not.toBe(sideOf(stroke, at(300, 100)));
    expect(sideOf(stroke, at(20, 20))).toBe(sideOf(stroke, at(300, 300)));
  });
});

it('a lasso selects a box whose centre is inside', () => {
  expect(isInside(circle, { x: 90, y: 90, w: 40, h: 20 })).toBe(true);
  expect(isInside(circle, { x: 140, y: 90, w: 40, h: 20 })).toBe(false);
});
