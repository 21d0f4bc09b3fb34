import { describe, expect, it } from 'vitest';
import { cardPosition, type Rectangle } from './card-position.ts';

const card = { width: 320, height: 160 };
const page = { width: 1440, height: 900 };
const thing = (left: number, top: number, width: number, height: number): Rectangle => ({ left, top, width, height });

describe("the tour's card", () => {
  it.each<[string, Rectangle, { left: number; top: number }]>([
    ['below a thing at the top', thing(500, 0, 400, 48), { left: 540, top: 60 }],
    ['above one at the foot', thing(0, 694, 1440, 206), { left: 560, top: 522 }],
    ['before one at the side', thing(1056, 48, 384, 840), { left: 724, top: 388 }],
    ['behind one at the other side', thing(0, 48, 384, 840), { left: 396, top: 388 }],
    ['inside the window beside a corner', thing(1400, 0, 40, 40), { left: 1108, top: 52 }],
    ['over one that has no room around it', thing(0, 0, 1440, 900), { left: 560, top: 370 }],
  ])('%s', (_, rectangle, expected) => {
    expect(cardPosition(rectangle, card, page)).toEqual(expected);
  });
});
