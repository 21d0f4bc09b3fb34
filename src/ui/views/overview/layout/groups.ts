/** The areas behind neighbouring cards: the Raft group, the sides of a partition with the walls between them, and the zones. */

import type { Box } from '../../../state/geometry.ts';
import { grown, lengthOf, type Polyline, pointAlong } from '../../canvas/geometry.ts';
import { LOST_AT } from '../../canvas/marks/mark.ts';
import type { Zone } from '../../canvas/zones.ts';
import { ADDED, turned } from '../../parts/columns/frame.ts';
import type { Card, Layout } from './layout.ts';

const MARGIN = 4;
/** On its side, a wall and the title of the next side stand this far above that side's first card. */
const ABOVE_SIDE = { wall: 31, title: 23 } as const;

/** Splits the cards into runs of neighbours with the same key. */
function runsOf({ cards }: Layout, keyOf: (card: Card) => unknown): Card[][] {
  const runs: Card[][] = [];
  for (const card of cards.values())
    if (runs.length > 0 && keyOf(runs.at(-1)![0]!) === keyOf(card)) runs.at(-1)!.push(card);
    else runs.push([card]);
  return runs;
}

function around(run: readonly Card[], margin = MARGIN): Box {
  const [first, last] = [run[0]!.box, run.at(-1)!.box];
  return grown({ ...first, w: last.x + last.w - first.x, h: last.y + last.h - first.y }, margin);
}

/** Stretches a box over the arcs of its cards. */
function withLane(layout: Layout, box: Box): Box {
  const { x, y, w, h } = turned(layout, box);
  return turned(layout, { x, y: 1, w, h: y + h - 1 });
}

/** Returns null if there is no group to draw. Zones put workers between the managers, and a band would seem to include them. */
export function bandOf(layout: Layout): Box | null {
  const { islands, zones, raft } = layout.model;
  const managers = [...layout.cards.values()].filter(({ node }) => node.isManager);
  const hasBand = raft?.isLone === false && islands.length + zones.length === 0 && managers.length > 0;
  if (!hasBand || layout.openLeader) return null;
  const box = turned(layout, withLane(layout, around(managers)));
  return turned(layout, { ...box, h: turned(layout, managers[0]!.box).y + 40 });
}

const zoneOf = ({ model }: Layout, { node }: Card): Zone | undefined =>
  model.zones.find(({ hosts }) => hosts.includes(node.name));

/** A zone that lies on both sides of a partition has a frame on each. `bar` holds its name and its button. */
export function zoneFramesOf(layout: Layout): { zone: Zone; box: Box; bar: Box }[] {
  return runsOf(layout, (card) => `${card.node.island} ${zoneOf(layout, card)?.name}`).flatMap((run) => {
    const zone = zoneOf(layout, run[0]!);
    if (!zone) return [];
    const cards = around(run, 3);
    const y = layout.isSideways ? cards.y - ADDED.zone + 2 : layout.clientLine + 3;
    const bar = { x: cards.x, y, w: cards.w, h: ADDED.zone - 2 };
    const top = Math.min(y, cards.y);
    return { zone, bar, box: { ...cards, y: top, h: Math.max(y + bar.h, cards.y + cards.h) - top } };
  });
}

/** Returns the ground of each side of a partition, with the line for its title. Empty unless the cluster is split. */
export function shoresOf(layout: Layout): { island: number; box: Box; title: Box }[] {
  if (layout.model.islands.length === 0) return [];
  return runsOf(layout, ({ node }) => node.island).map((run, index) => {
    const { island } = run[0]!.node;
    const ground = withLane(layout, around(run));
    if (!layout.isSideways) return { island, box: ground, title: { ...ground, h: ADDED.title } };
    const y = run[0]!.box.y - (zoneOf(layout, run[0]!) ? ADDED.zone + 2 : 0) - ABOVE_SIDE.title;
    if (index === 0) return { island, box: ground, title: layout.title };
    const { x, w } = run[0]!.box;
    return { island, box: { ...ground, y, h: ground.y + ground.h - y }, title: { x, y, w, h: ABOVE_SIDE.title } };
  });
}

/** Returns the straight lines between the sides. The clients reach both, so a wall ends before their line. */
export function wallsOf(layout: Layout): Polyline[] {
  const shores = shoresOf(layout).map(({ box }) => turned(layout, box));
  return shores.slice(1).map((shore, index) => {
    const before = shores[index]!;
    const x = layout.isSideways ? shore.x + ABOVE_SIDE.title - ABOVE_SIDE.wall : (before.x + before.w + shore.x) / 2;
    return [shore.y + 1, shore.y + shore.h + 6].map((y) => turned(layout, { x, y }));
  });
}

/** Returns the share of a line at which it first meets a wall, or else its middle. */
export function breakOn(layout: Layout, line: Polyline): number {
  const walls = wallsOf(layout);
  const length = walls.length > 0 ? lengthOf(line) : 0;
  for (let travelled = 0; travelled < length; travelled += 4) {
    const { x, y } = pointAlong(line, travelled);
    if (walls.some(([from, to]) => x >= from!.x - 2 && x <= to!.x + 2 && y >= from!.y - 2 && y <= to!.y + 2))
      return travelled / length;
  }
  return LOST_AT;
}
