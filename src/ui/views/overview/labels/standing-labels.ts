/** Collects the Overview's objects and labels for the one pass that places them. */
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { type Obstacle, placeLabels } from '../../canvas/labels/place-labels.ts';
import { SMALL_TYPE } from '../../parts/sizes.ts';
import { zoneFramesOf } from '../layout/groups.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { portBox } from '../layout/ports.ts';
import { LABEL_KINDS, type StandingLabels } from './label.ts';
import { laneLabels } from './lane-labels.ts';
import { nodeLabels } from './node-labels.ts';

export function standingLabels(layout: Layout, measure: Measure, flags: readonly GoalFlag[] = []): StandingLabels {
  const wishes = [...nodeLabels(layout, measure, flags), ...laneLabels(layout, measure)];
  const objects = objectsOf(layout, measure);
  const bounds = { x: 0, y: 0, w: layout.width - 2, h: layout.height };
  const ranked = wishes.map((wish) => ({ ...wish, priority: -LABEL_KINDS.indexOf(wish.kind) }));
  const all = placeLabels(ranked, objects, bounds).flatMap((place, index) => {
    const { kind, of } = wishes[index]!;
    return place ? { ...place, kind, of } : [];
  });
  return { all, occupied: [...objects, ...all.filter(({ kind }) => kind !== 'cross')], bounds };
}

/** Returns the boxes of all that is written on a card. A lesson's flag may cover the tasks of a node that is off. */
export function partsOf({ node, box, head, tiles, queue, foot, ports }: Card, measure: Measure): Obstacle[] {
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
    // On its side, a message takes their line.
    ...(isSideways && layout.model.isSending ? [] : names),
    ...zoneFramesOf(layout).map(({ bar }) => bar),
    ...[tools, tray?.box, openLeader, registry].filter((box) => box !== null && box !== undefined),
  ];
}
