import { expect, it } from 'vitest';
import { asideFrom } from './geometry.ts';

it('moves a label to the nearest free side of a name, and only if it covers one', () => {
  const name = { x: 100, y: 0, w: 50, h: 12 };
  const xOf = (x: number, y: number, width: number) => asideFrom({ x, y, w: 80, h: 22 }, [name], width).x;
  expect(xOf(40, 0, 400)).toBe(19);
  expect(xOf(120, 0, 400)).toBe(151);
  expect(xOf(120, 0, 200)).toBe(19);
  expect(xOf(120, 12, 400)).toBe(120);
});
