/** Places the Overview's static labels in one pass, clear of each other and of the node cards' contents. */
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import { type Box, overlaps } from '../../../state/geometry.ts';
import { zoneFramesOf } from '../../parts/columns/areas.ts';
import { swapIfSideways } from '../../parts/columns/frame.ts';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import { portBox } from '../../parts/wiring/port-boxes.ts';
import { type Measure, pointsEvery } from '../../shared/geometry.ts';
import { type Obstacle, placeLabels } from '../../shared/labels/place-labels.ts';
import { arcOf } from '../layout/arcs.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { linksOf } from '../model/links.ts';
import { LABEL_KINDS, type LabelRequest, type StaticLabels, type TextBox } from './label.ts';
import { laneLabels } from './lane-labels.ts';
import { nodeLabels } from './node-labels.ts';

export function placeStaticLabels(layout: Layout, measure: Measure, flags: readonly GoalFlag[] = []): StaticLabels {
  const requests = [...nodeLabels(layout, measure, flags), ...laneLabels(layout, measure)];
  const objects = diagramObstacles(layout, measure);
  const bounds = { x: 0, y: 0, w: layout.width - 2, h: layout.height - (layout.model.isProjected ? layout.inset : 0) };
  const lines = requests.some(avoidsLines) ? lineObstacles(layout) : [];
  const ranked = requests.map((request) => ({
    ...request,
    places: avoidsLines(request) ? uncrossedFirst(request.places, lines) : request.places,
    priority: -LABEL_KINDS.indexOf(request.kind),
  }));
  const all = placeLabels(ranked, objects, bounds).flatMap((place, index) => {
    const { kind, of } = requests[index]!;
    return place ? { ...place, kind, of } : [];
  });
  // Moving labels also avoid the whole card of a node that is off, because it would hide them.
  const poweredOff = [...layout.cards.values()].flatMap(({ node, box }) => (node.power ? [] : box));
  return { all, occupied: [...objects, ...poweredOff, ...all.filter(({ kind }) => kind !== 'cross')], bounds };
}

const avoidsLines = ({ kind }: LabelRequest): boolean => kind === 'belief' || kind === 'mark';

/** Returns obstacles for the lines: points along the arcs between nodes, and one box over the network lines. */
function lineObstacles(layout: Layout): Box[] {
  const points = linksOf(layout.model).flatMap(({ from, to }) =>
    pointsEvery(8, arcOf(layout, from, to) ?? []).map(({ x, y }) => ({ x, y, w: 1, h: 1 })),
  );
  return [...points, swapIfSideways(layout, { x: 0, y: layout.tasksEnd + 4, w: layout.width + layout.height, h: 40 })];
}

/** Yields the places that no line crosses, and only then the others. */
function* uncrossedFirst(places: Iterable<TextBox>, lines: readonly Box[]): Generator<TextBox> {
  const crossed: TextBox[] = [];
  for (const place of places)
    if (lines.some((line) => overlaps(line, place))) crossed.push(place);
    else yield place;
  yield* crossed;
}

/** Returns the boxes of all that is written on a card. A lesson's flag may cover the tasks of a node that is off. */
export function cardObstacles(
  { node, box, head, tiles, headings, queue, foot, ports }: Card,
  measure: Measure,
): Obstacle[] {
  const status = { ...head.status, w: measure(head.statusText, SMALL_FONT_SIZE, 600) };
  // Only the name's letters count as an obstacle, not its taller click target.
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

function diagramObstacles(layout: Layout, measure: Measure): Obstacle[] {
  const { cards, names, tray, openLeader, registry, width, isSideways } = layout;
  // The Tools button lies over this corner of an upright picture.
  const tools = isSideways ? null : { x: width - 40, y: 0, w: 40, h: 26 };
  return [
    ...[...cards.values()].flatMap((card) => cardObstacles(card, measure)),
    // In a sideways diagram, a message's label takes the line of the network names.
    ...(isSideways && layout.model.isSending ? [] : names),
    ...zoneFramesOf(layout).map(({ bar }) => bar),
    ...[tools, tray?.box, openLeader, registry].filter((box) => box !== null && box !== undefined),
  ];
}
