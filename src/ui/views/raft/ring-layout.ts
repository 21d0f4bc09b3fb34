/**
 * Places the managers on an ellipse, as large as the region allows, with space for each one's two buttons. Lengths are
 * pixels from the region's top left corner, with y pointing down; `w` and `h` are a box's width and height.
 */
import { type Box, overlaps, type Point } from '../../state/geometry.ts';

export interface RingPosition {
  center: Point;
  button: Box;
}

export interface RingLayout {
  /** Larger than the region if the managers do not fit; the ring then scrolls. */
  width: number;
  height: number;
  /** Radius of a manager, including its election timer. */
  radius: number;
  positions: RingPosition[];
  /** Without labels, the buttons show only their icon. */
  hasButtonLabels: boolean;
}

const MAX_RADIUS = 84;
/** From this radius on, a manager has larger text, and words beside its time left. */
export const LARGE_RADIUS = 54;
const MAX_HELD_RADIUS = 60;
const MIN_RADIUS = 40;
const MARGIN = 6;
/** The timer's label sits on the lower rim and reaches this far beyond it. */
const TIMER_OVERHANG = 9;
const TIMER_WIDTH = { small: 44, large: 120 };
const LABELLED_BUTTON_WIDTH = 72;
const BUTTON_GAP = 6;
const PAIR_GAP = 4;
const SMALL_BUTTON = 24;
export const BUTTON_HEIGHT = { desktop: 32, phone: 44 } as const;

interface RingShape {
  /** The ellipse is at most this many times as wide as it is high, or the reverse. */
  maxAspect: number;
  /** A flat ring has the smallest managers and shorter links. */
  isFlat: boolean;
  /** Beside a manager, labelled buttons stand above each other. */
  buttons: 'labelled' | 'icon-row' | 'icon-column' | 'power';
  /** The least length of a link, if it must hold labels. */
  minLink?: number;
}

/** In order of preference. Only if none fits does the ring outgrow its region. */
const SHAPES: readonly RingShape[] = [
  { maxAspect: 2.4, isFlat: false, buttons: 'labelled' },
  { maxAspect: 6, isFlat: true, buttons: 'labelled' },
  { maxAspect: 6, isFlat: true, buttons: 'icon-row' },
  { maxAspect: 6, isFlat: true, buttons: 'icon-column' },
];

/** More than five managers keep only their power buttons before they scroll. */
const shapesFor = (count: number): readonly RingShape[] =>
  count > 5 ? [...SHAPES, ...SHAPES.slice(0, 2).map((shape): RingShape => ({ ...shape, buttons: 'power' }))] : SHAPES;

/** Returns a layout for `count` managers, enlarging the region in steps until one fits. */
export function layoutRing(
  count: number,
  width: number,
  height: number,
  buttonHeight: number,
  shapes = shapesFor(count),
): RingLayout {
  for (let extra = 0; ; extra += 40) {
    // A narrow region grows downwards first, because it scrolls that way anyway.
    const layout = fitRing(count, width + Math.max(0, extra - 320), height + extra, buttonHeight, shapes);
    if (layout) return layout;
  }
}

/** Like `layoutRing`, but with smaller managers and longer links, on which held messages fit. */
export function layoutHeldRing(count: number, width: number, height: number, buttonHeight: number): RingLayout {
  const shapes = (['labelled', 'icon-row'] as const).flatMap((buttons) =>
    [140, 120, 100, 80, 60].map((minLink) => ({ ...SHAPES[0]!, buttons, minLink })),
  );
  return layoutRing(count, width, height, buttonHeight, [...shapes, ...SHAPES]);
}

/** Returns the first layout without overlaps, trying each shape from its largest radius down. Null if none fits. */
export function fitRing(
  count: number,
  width: number,
  height: number,
  buttonHeight: number,
  shapes = shapesFor(count),
): RingLayout | null {
  for (const shape of shapes) {
    const { isFlat } = shape;
    const hasButtonLabels = shape.buttons === 'labelled';
    const maxRadius = shape.minLink ? MAX_HELD_RADIUS : MAX_RADIUS;
    for (let radius = isFlat ? MIN_RADIUS : maxRadius; radius >= MIN_RADIUS; radius -= 2) {
      for (const side of ['beside', 'below'] as const) {
        const positions = positionManagers(count, { width, height }, radius, side, buttonHeight, shape);
        if (positions && isClear(positions, radius, shape))
          return { width, height, radius, positions, hasButtonLabels };
      }
    }
  }
  return null;
}

/** Positions managers of this radius, with their buttons on `side`. Returns null if the region is too small. */
function positionManagers(
  count: number,
  { width, height }: { width: number; height: number },
  radius: number,
  side: 'beside' | 'below',
  buttonHeight: number,
  { maxAspect, isFlat, buttons }: RingShape,
): RingPosition[] | null {
  // `w` and `h` are one button's size. `row` and `pair` are the size of both, below and beside a manager.
  const h = buttons === 'icon-column' && buttonHeight < BUTTON_HEIGHT.phone ? SMALL_BUTTON : buttonHeight;
  const w = buttons === 'labelled' ? LABELLED_BUTTON_WIDTH : h;
  const row = { w: buttons === 'power' ? w : 2 * w + PAIR_GAP, h };
  const pair = buttons === 'icon-row' || buttons === 'power' ? row : { w, h: 2 * h + PAIR_GAP };
  const flatAspect = count > 6 ? 3 : 2;
  const roundAspect = width > height * 1.5 && count > 5 ? 1.35 : 1;
  const aspect = isFlat && count > 3 ? flatAspect : roundAspect;
  // An even number of managers would put two above each other, for which a flat ring has no room.
  const rotation = isFlat && count > 2 && count % 2 === 0 ? -Math.PI / count / 2 : 0;
  const unitPoints = unitPositions(count, aspect, rotation);
  // Stretch the unit circle to the largest ellipse that leaves space for the managers and their buttons.
  const top = Math.min(0, ...unitPoints.map(({ y }) => y));
  const bottom = Math.max(0, ...unitPoints.map(({ y }) => y));
  const widest = Math.max(0.01, ...unitPoints.map(({ x }) => Math.abs(x)));
  const above = radius + MARGIN;
  const below = above + TIMER_OVERHANG + (side === 'below' ? BUTTON_GAP + h : 0);
  const freeWidth = width / 2 - above - (side === 'beside' ? BUTTON_GAP + pair.w : 0);
  const freeHeight = height - above - below;
  if (freeWidth < 0 || freeHeight < 0) return null;
  const maxX = freeWidth / widest;
  const maxY = freeHeight / Math.max(0.01, bottom - top);
  const radiusX = Math.min(maxX, maxY * maxAspect);
  const radiusY = Math.min(maxY, maxX * maxAspect);
  const centerY = above - top * radiusY + (freeHeight - (bottom - top) * radiusY) / 2;
  // On the unit circle, y is -1 for the top manager and negative for the upper half.
  return unitPoints.map((unit) => {
    const center = { x: Math.round(width / 2 + unit.x * radiusX), y: Math.round(centerY + unit.y * radiusY) };
    // Where managers stand close, a button moves up or down, away from its neighbour.
    const standsClose = isFlat ? Math.abs(unit.y) > 0.75 : count > 5 && unit.y < -0.99;
    const outwards = standsClose ? Math.sign(unit.y) : 0;
    const { x, y } = center;
    const beside = {
      ...pair,
      x: unit.x < -0.01 ? x - radius - BUTTON_GAP - pair.w : x + radius + BUTTON_GAP,
      y: y - pair.h / 2 + outwards * (radius - pair.h / 2),
    };
    // Below the upper managers, the buttons would cover the links.
    const outside =
      unit.y < -0.01
        ? { ...pair, x: x - pair.w / 2, y: y - radius - 2 * BUTTON_GAP - pair.h }
        : { ...row, x: x - row.w / 2, y: y + radius + TIMER_OVERHANG + BUTTON_GAP };
    const box = side === 'beside' || unit.y < -0.99 ? beside : outside;
    return {
      center,
      button: { ...box, x: Math.max(MARGIN, Math.min(box.x, width - MARGIN - box.w)), y: Math.max(0, box.y) },
    };
  });
}

/** Spaces points on the unit circle so that they stay apart once it is stretched to at least `aspect`. */
function unitPositions(count: number, aspect: number, rotation: number): Point[] {
  if (count === 1) return [{ x: 0, y: 0 }];
  const start = rotation + (count === 2 ? Math.PI : -Math.PI / 2);
  return Array.from({ length: count }, (_, index) => {
    const even = start + (index * 2 * Math.PI) / count;
    // This first-order correction moves points away from the tightly curved ends of the ellipse.
    const angle = even + ((aspect - 1) / (aspect + 1) / 2) * Math.sin(2 * even);
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
}

/** Returns true if nothing overlaps and the links are long enough to watch a message travel. */
function isClear(positions: readonly RingPosition[], radius: number, { isFlat, minLink }: RingShape): boolean {
  const link = minLink ?? radius * minLinkInRadii(positions.length) * (isFlat ? 0.5 : 1);
  const areApart = ({ center: a }: RingPosition, { center: b }: RingPosition): boolean =>
    Math.hypot(a.x - b.x, a.y - b.y) >= 2 * radius + link &&
    Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y)) >= 2 * radius;
  const avoidsButton = ({ center, button }: RingPosition, otherButton: Box): boolean =>
    distanceToBox(center, otherButton) >= radius + 4 &&
    !overlaps(timerLabelOf(center, radius), otherButton) &&
    !overlaps(button, otherButton);
  return positions.every((a) =>
    positions.every((b) =>
      a === b ? distanceToBox(a.center, a.button) >= radius : areApart(a, b) && avoidsButton(a, b.button),
    ),
  );
}

function minLinkInRadii(managerCount: number): number {
  if (managerCount <= 3) return 2.2;
  return managerCount <= 5 ? 0.9 : 0.5;
}

export function timerLabelOf({ x, y }: Point, radius: number): Box {
  const w = TIMER_WIDTH[radius >= LARGE_RADIUS ? 'large' : 'small'];
  return { x: x - w / 2, y: y + radius - TIMER_OVERHANG, w, h: 2 * TIMER_OVERHANG };
}

export function distanceToBox(point: Point, { x, y, w, h }: Box): number {
  return Math.hypot(Math.max(x - point.x, 0, point.x - x - w), Math.max(y - point.y, 0, point.y - y - h));
}

/** Returns the point at `share` of the way between two managers' rims, `offset` pixels to the right of their link. */
export function pointOnLink(from: Point, to: Point, radius: number, share: number, offset = 0): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const distance = radius + (length - 2 * radius) * share;
  return { x: from.x + dx * distance - dy * offset, y: from.y + dy * distance + dx * offset };
}
