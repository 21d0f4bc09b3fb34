/**
 * Computes the arcs: the curved lines above the cards that join two nodes' role badges. One arc carries all messages
 * between its nodes. The code works in upright diagram pixels, and swaps the axes at the end if sideways.
 */
import type { Point } from '../../../state/geometry.ts';
import { swapIfSideways } from '../../parts/columns/frame.ts';
import type { Polyline } from '../../shared/geometry.ts';
import type { Card, Layout } from './layout.ts';

const SEGMENTS = 12;
/** With more workers than this, their arcs merge into one horizontal trunk. */
const MAX_SEPARATE_WORKERS = 2;

/** Returns the point of a node's badge at which its arcs end, for an upright picture. */
export function arcAnchorOf(layout: Layout, { box, head: { badge } }: Card): Point {
  const { x, y, w } = swapIfSideways(layout, { ...badge, x: box.x + badge.x, y: box.y + badge.y });
  return { x: x + w / 2, y: y - 2 };
}

/** Returns the arc between two hosts, with the same shape in both directions. Null unless both have their own card. */
export function arcOf(layout: Layout, from: string, to: string): Polyline | null {
  const [a, b] = [layout.cards.get(from), layout.cards.get(to)];
  if (!a || !b || a === b) return null;
  const cards = [...layout.cards.values()];
  const [start, end] = [arcAnchorOf(layout, a), arcAnchorOf(layout, b)];
  const hasTrunk = cards.filter(({ node }) => node.isInSwarm && !node.isManager).length > MAX_SEPARATE_WORKERS;
  const isOnTrunk = hasTrunk && !(a.node.isManager && b.node.isManager);
  const spanned = cards.filter(({ node }) => (hasTrunk ? node.isManager : node.isInSwarm));
  const anchorXs = [a, b, ...spanned].map((card) => arcAnchorOf(layout, card).x);
  const distance = Math.abs(end.x - start.x);
  const maxRise = start.y - layout.arcTop;
  // The height grows a little faster than the square root of the width, so one node's arcs nest without crossing.
  const riseFraction = isOnTrunk
    ? 1
    : (hasTrunk ? 0.78 : 1) * (distance / (Math.max(...anchorXs) - Math.min(...anchorXs))) ** 0.55;
  const rise = isOnTrunk ? maxRise : Math.min(maxRise * riseFraction, distance / 2);
  const cardPitch = Math.abs(arcAnchorOf(layout, cards[1]!).x - arcAnchorOf(layout, cards[0]!).x);
  const cornerWidth = isOnTrunk ? Math.min(distance / 2, cardPitch / 2, maxRise * 1.2) : distance / 2;
  const quarterEllipse = (anchor: Point, towards: number): Point[] =>
    Array.from({ length: SEGMENTS + 1 }, (_, index) => {
      const angle = (Math.PI * index) / 2 / SEGMENTS;
      return { x: anchor.x + towards * cornerWidth * (1 - Math.cos(angle)), y: anchor.y - rise * Math.sin(angle) };
    });
  const direction = Math.sign(end.x - start.x);
  return [...quarterEllipse(start, direction), ...quarterEllipse(end, -direction).reverse()].map((point) =>
    swapIfSideways(layout, point),
  );
}
