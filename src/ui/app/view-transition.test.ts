import { describe, expect, it } from 'vitest';
import type { ObjectShape } from '../views/shared/objects/view-shapes.ts';
import { interpolateShape } from './view-transition.ts';

const card: ObjectShape = {
  ref: 'machine:node1',
  box: { x: 0, y: 0, w: 300, h: 150 },
  radius: 12,
  fill: '#000000',
  edge: '#000000',
  label: 'node1',
  ink: '#ffffff',
  size: 18,
  at: { x: 30, y: 30 },
};
const seat: ObjectShape = {
  ...card,
  box: { x: 100, y: 200, w: 80, h: 70 },
  radius: 0,
  fill: '#ffffff',
  size: 14,
};

describe('a shape between two views', () => {
  it.each([
    [0, card],
    [1, seat],
  ])('at %d equals its source or its destination', (share, form) => {
    const { box, size } = interpolateShape(card, seat, share);
    expect({ box, size }).toEqual({
      box: form.box,
      size: form.size,
    });
  });

  it('is halfway in position, shape and colour', () => {
    const half = interpolateShape(card, seat, 0.5);
    expect(half.box).toEqual({ x: 50, y: 100, w: 190, h: 110 });
    expect(half.fill).toBe('rgb(128, 128, 128)');
  });
});
