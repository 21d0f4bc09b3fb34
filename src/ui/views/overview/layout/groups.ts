/** Computes the tinted band behind the managers' cards, and where a partition's wall cuts a line, in diagram pixels. */
import type { Box } from '../../../state/geometry.ts';
import { boundingBox, extendOverArcs, wallsOf } from '../../parts/columns/areas.ts';
import { swapIfSideways } from '../../parts/columns/frame.ts';
import { lengthOf, type Polyline, pointAlong } from '../../shared/geometry.ts';
import { LOST_AT } from '../../shared/marks/mark.ts';
import type { Layout } from './layout.ts';

/** Returns the band's box, or null if none is drawn. Zones put workers between the managers, so they have no band. */
export function raftBandOf(layout: Layout): Box | null {
  const { islands, zones, raft } = layout.model;
  const managers = [...layout.cards.values()].filter(({ node }) => node.isManager);
  const hasBand = raft?.isUnframed === false && islands.length + zones.length === 0 && managers.length > 0;
  if (!hasBand || layout.openLeader) return null;
  const box = swapIfSideways(layout, extendOverArcs(layout, boundingBox(managers)));
  return swapIfSideways(layout, { ...box, h: swapIfSideways(layout, managers[0]!.box).y + 40 });
}

/** Returns the share of a line at which it first meets a wall, or else its middle. */
export function breakFraction(layout: Layout, line: Polyline): number {
  const walls = wallsOf(layout);
  const length = walls.length > 0 ? lengthOf(line) : 0;
  for (let travelled = 0; travelled < length; travelled += 4) {
    const { x, y } = pointAlong(line, travelled);
    if (walls.some(([from, to]) => x >= from!.x - 2 && x <= to!.x + 2 && y >= from!.y - 2 && y <= to!.y + 2))
      return travelled / length;
  }
  return LOST_AT;
}
