/** Positions the tour's card beside its target and inside the window; over the target only if there is no other room. */
export interface Rectangle {
  left: number;
  top: number;
  width: number;
  height: number;
}

type Size = Pick<Rectangle, 'width' | 'height'>;

/** The distance of the card from its target and from the window's edge. */
const GAP = 12;

export function cardPosition(thing: Rectangle, card: Size, page: Size): { left: number; top: number } {
  const within = (at: number, size: number, room: number): number => Math.max(GAP, Math.min(at, room - size - GAP));
  const left = within(thing.left + (thing.width - card.width) / 2, card.width, page.width);
  const top = within(thing.top + (thing.height - card.height) / 2, card.height, page.height);
  const below = thing.top + thing.height + GAP;
  if (below + card.height + GAP <= page.height) return { left, top: below };
  const above = thing.top - card.height - GAP;
  if (above >= GAP) return { left, top: above };
  const before = thing.left - card.width - GAP;
  if (before >= GAP) return { left: before, top };
  const behind = thing.left + thing.width + GAP;
  return { left: behind + card.width + GAP <= page.width ? behind : left, top };
}
