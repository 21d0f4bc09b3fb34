/**
 * Computes the backgrounds behind groups of node cards: zones (nodes that share a label's value), and the sides of a
 * network partition ("islands") with the walls between them. Boxes are in diagram pixels; see `frame.ts`.
 */
import { t } from '@lingui/core/macro';
import { type Box, overlaps } from '../../../state/geometry.ts';
import type { Measure, Polyline } from '../../shared/geometry.ts';
import { shiftedCopies } from '../../shared/labels/place-labels.ts';
import type { Zone } from '../../shared/zones.ts';
import { MIN_TARGET_SIZE, SMALL_FONT_SIZE } from '../sizes.ts';
import { type ColumnFrame, EXTRA_HEIGHT, swapIfSideways } from './frame.ts';
import type { ColumnNode, ColumnPlan } from './plan.ts';

/** The diagram's geometry, with the plan from which it was computed. */
export interface ColumnLayout extends ColumnFrame {
  model: ColumnPlan;
  /** The y at which the strip above the cards begins, if a row of controls takes the first line. */
  laneTop?: number;
}

interface Card {
  node: ColumnNode;
  box: Box;
}

const MARGIN = 4;
/** In a sideways diagram, the wall and the title of a side are this far above its first card. */
const SIDEWAYS_OFFSET = { wall: 31, title: 23 } as const;

/** Splits the cards into runs of neighbours with the same key. */
function groupNeighbours({ model, boxes }: ColumnLayout, keyOf: (card: Card) => unknown): Card[][] {
  const runs: Card[][] = [];
  for (const card of model.nodes.map((node, index) => ({ node, box: boxes[index]! })))
    if (runs.length > 0 && keyOf(runs.at(-1)![0]!) === keyOf(card)) runs.at(-1)!.push(card);
    else runs.push([card]);
  return runs;
}

export function boundingBox(run: readonly Card[], margin = MARGIN): Box {
  const [first, last] = [run[0]!.box, run.at(-1)!.box];
  const [x, y] = [first.x - margin, first.y - margin];
  return { x, y, w: last.x + last.w + margin - x, h: last.y + last.h + margin - y };
}

/** Extends a box over the strip above the cards, which holds the arcs between the nodes. */
export function extendOverArcs(layout: ColumnLayout, box: Box): Box {
  const { x, y, w, h } = swapIfSideways(layout, box);
  const top = layout.laneTop ?? 1;
  return swapIfSideways(layout, { x, y: top, w, h: y + h - top });
}

const zoneOf = ({ model }: ColumnLayout, { node }: Card): Zone | undefined =>
  model.zones.find(({ hosts }) => hosts.includes(node.name));

/** Returns the zones' frames; a partitioned zone has one on each side. `bar` holds its name and its button. */
export function zoneFramesOf(layout: ColumnLayout): { zone: Zone; box: Box; bar: Box }[] {
  return groupNeighbours(layout, (card) => `${card.node.island} ${zoneOf(layout, card)?.name}`).flatMap((run) => {
    const zone = zoneOf(layout, run[0]!);
    if (!zone) return [];
    const cards = boundingBox(run, 3);
    const y = layout.isSideways ? cards.y - EXTRA_HEIGHT.zone + 2 : layout.clientLine + 3;
    const bar = { x: cards.x, y, w: cards.w, h: EXTRA_HEIGHT.zone - 2 };
    const top = Math.min(y, cards.y);
    return { zone, bar, box: { ...cards, y: top, h: Math.max(y + bar.h, cards.y + cards.h) - top } };
  });
}

/** Returns the background box and the title box of each side of a partition. Empty if there is no partition. */
export function partitionSidesOf(layout: ColumnLayout): { island: number; box: Box; title: Box }[] {
  if (layout.model.islands.length === 0) return [];
  return groupNeighbours(layout, ({ node }) => node.island).map((run, index) => {
    const { island } = run[0]!.node;
    const background = extendOverArcs(layout, boundingBox(run));
    if (!layout.isSideways) return { island, box: background, title: { ...background, h: EXTRA_HEIGHT.title } };
    const y = run[0]!.box.y - (zoneOf(layout, run[0]!) ? EXTRA_HEIGHT.zone + 2 : 0) - SIDEWAYS_OFFSET.title;
    if (index === 0) return { island, box: background, title: layout.title };
    const { x, w } = run[0]!.box;
    return {
      island,
      box: { ...background, y, h: background.y + background.h - y },
      title: { x, y, w, h: SIDEWAYS_OFFSET.title },
    };
  });
}

/** Returns the straight lines between the sides. The clients reach both, so a wall ends before their line. */
export function wallsOf(layout: ColumnLayout): Polyline[] {
  const sideBoxes = partitionSidesOf(layout).map(({ box }) => swapIfSideways(layout, box));
  return sideBoxes.slice(1).map((sideBox, index) => {
    const before = sideBoxes[index]!;
    const x = layout.isSideways
      ? sideBox.x + SIDEWAYS_OFFSET.title - SIDEWAYS_OFFSET.wall
      : (before.x + before.w + sideBox.x) / 2;
    return [sideBox.y + 1, sideBox.y + sideBox.h + 6].map((y) => swapIfSideways(layout, { x, y }));
  });
}

/** Yields candidate boxes for the button that ends a partition, starting at the end of the first wall. */
export function* restoreButtonCandidates(layout: ColumnLayout, measure: Measure): Generator<Box & { text: string }> {
  const end = wallsOf(layout)[0]?.at(-1);
  if (!end) return;
  const text = t`Restore all links`;
  const [w, h] = [measure(text, SMALL_FONT_SIZE, 500) + 18, MIN_TARGET_SIZE];
  const below = { x: end.x - w / 2, y: layout.footnote?.y ?? end.y };
  const preferred = layout.isSideways ? { x: end.x - w - 8, y: end.y + 6 } : below;
  for (const place of shiftedCopies({ ...preferred, text, w, h }, 200, 400))
    if (layout.boxes.every((box) => !overlaps(box, place))) yield place;
}
