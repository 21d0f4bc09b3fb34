/** Places the Overview's static labels in one pass, clear of each other and of the node cards' contents. */
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import { type Box, overlaps } from '../../../state/geometry.ts';
import { lengthOf, type Measure, pointAlong } from '../../canvas/geometry.ts';
import { type Obstacle, placeLabels } from '../../canvas/labels/place-labels.ts';
import { zoneFramesOf } from '../../parts/columns/areas.ts';
import { turned } from '../../parts/columns/frame.ts';
import { SMALL_TYPE } from '../../parts/sizes.ts';
import { portBox } from '../../parts/wiring/port-boxes.ts';
import { arcOf } from '../layout/arcs.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { linksOf } from '../model/links.ts';
import { LABEL_KINDS, type StandingLabels, type Wish, type Wording } from './label.ts';
import { laneLabels } from './lane-labels.ts';
import { nodeLabels } from './node-labels.ts';

export function standingLabels(layout: Layout, measure: Measure, flags: readonly GoalFlag[] = []): StandingLabels {
  const wishes = [...nodeLabels(layout, measure, flags), ...laneLabels(layout, measure)];
  const objects = objectsOf(layout, measure);
  const bounds = { x: 0, y: 0, w: layout.width - 2, h: layout.height };
  const lines = wishes.some(avoidsLines) ? linesOf(layout) : [];
  const ranked = wishes.map((wish) => ({
    ...wish,
    places: avoidsLines(wish) ? clearFirst(wish.places, lines) : wish.places,
    priority: -LABEL_KINDS.indexOf(wish.kind),
  }));
  const all = placeLabels(ranked, objects, bounds).flatMap((place, index) => {
    const { kind, of } = wishes[index]!;
    return place ? { ...place, kind, of } : [];
  });
  // A node that is off would hide a travelling label.
  const off = [...layout.cards.values()].flatMap(({ node, box }) => (node.power ? [] : box));
  return { all, occupied: [...objects, ...off, ...all.filter(({ kind }) => kind !== 'cross')], bounds };
}

const avoidsLines = ({ kind }: Wish): boolean => kind === 'belief' || kind === 'mark';

/** Returns obstacles for the lines: points along the arcs between nodes, and one box over the network lines. */
function linesOf(layout: Layout): Box[] {
  const points = linksOf(layout.model).flatMap(({ from, to }) => {
    const arc = arcOf(layout, from, to) ?? [];
    return Array.from({ length: lengthOf(arc) / 8 }, (_, index) => ({ ...pointAlong(arc, index * 8), w: 1, h: 1 }));
  });
  return [...points, turned(layout, { x: 0, y: layout.tasksEnd + 4, w: layout.width + layout.height, h: 40 })];
}

/** Yields the places that no line crosses, and only then the others. */
function* clearFirst(places: Iterable<Wording>, lines: readonly Box[]): Generator<Wording> {
  const crossed: Wording[] = [];
  for (const place of places)
    if (lines.some((line) => overlaps(line, place))) crossed.push(place);
    else yield place;
  yield* crossed;
}

/** Returns the boxes of all that is written on a card. A lesson's flag may cover the tasks of a node that is off. */
export function partsOf({ node, box, head, tiles, headings, queue, foot, ports }: Card, measure: Measure): Obstacle[] {
  const status = { ...head.status, w: measure(head.statusText, SMALL_TYPE, 600) };
  // The name's target is higher than its letters.
  const h = head.lines.length * head.type;
  const name = { ...head.name, y: head.name.y + (head.name.h - h) / (head.form === 'slim' ? 1 : 2), h };
  return [
    ...[head.badge, name, status, head.power].map((part) => ({ ...part, x: box.x + part.x, y: box.y + part.y })),
    ...tiles.flatMap(({ box, queue }) => {
      if (!node.power) return { ...box, of: node.name };
      return queue ? [box, { ...queue, x: box.x + queue.x, y: box.y + queue.y }] : box;
    }),
    ...headings.map(({ box }) => (node.power ? box : { ...box, of: node.name })),
    ...(queue ? [queue] : []),
    ...(foot.h > 0 ? [foot] : []),
    ...ports.map(portBox),
  ];
}

function objectsOf(layout: Layout, measure: Measure): Obstacle[] {
  const { cards, names, tray, openLeader, registry, width, isSideways } = layout;
  // The Tools button lies over this corner of an upright picture.
  const tools = isSideways ? null : { x: width - 40, y: 0, w: 40, h: 26 };
  return [
    ...[...cards.values()].flatMap((card) => partsOf(card, measure)),
    // In a sideways diagram, a message's label takes the line of the network names.
    ...(isSideways && layout.model.isSending ? [] : names),
    ...zoneFramesOf(layout).map(({ bar }) => bar),
    ...[tools, tray?.box, openLeader, registry].filter((box) => box !== null && box !== undefined),
  ];
}
