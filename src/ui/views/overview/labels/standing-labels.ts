/** Collects the Overview's objects and labels for the one pass that places them. */
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { type Obstacle, placeLabels } from '../../canvas/labels/place-labels.ts';
import { type Layout, toolsCorner } from '../layout/layout.ts';
import { portBox } from '../layout/ports.ts';
import { LABEL_KINDS, type StandingLabels } from './label.ts';
import { laneLabels } from './lane-labels.ts';
import { networkNames } from './network-names.ts';
import { nodeLabels } from './node-labels.ts';

export function standingLabels(layout: Layout, measure: Measure, flags: readonly GoalFlag[] = []): StandingLabels {
  const wishes = [
    ...networkNames(layout, measure),
    ...nodeLabels(layout, measure, flags),
    ...laneLabels(layout, measure),
  ];
  const objects = objectsOf(layout);
  const bounds = { x: 0, y: 0, w: layout.width - 2, h: layout.height };
  const ranked = wishes.map((wish) => ({ ...wish, priority: -LABEL_KINDS.indexOf(wish.kind) }));
  const all = placeLabels(ranked, objects, bounds).flatMap((place, index) => {
    const { kind, of } = wishes[index]!;
    return place ? { ...place, kind, of } : [];
  });
  // In the column of names, the word "network" stands under "ingress".
  const column = layout.hasNameColumn
    ? layout.rows.map(({ top, bottom }) => ({ x: 0, y: top, w: layout.left - 12, h: bottom - top }))
    : [];
  return { all, occupied: [...objects, ...column, ...all.filter(({ kind }) => kind !== 'cross')], bounds };
}

function objectsOf({ cards, tray, openLeader, rows, left, right, width }: Layout): Obstacle[] {
  return [
    toolsCorner(width),
    ...[...cards.values()].flatMap((card) => [
      { ...card.box, h: card.filledTo - card.box.y, of: card.node.name },
      ...card.ports.map(portBox),
    ]),
    ...rows.flatMap(({ clientLine, end }) =>
      end > clientLine ? { x: left, y: clientLine + 6, w: right - left, h: end - clientLine - 6 } : [],
    ),
    ...(tray ? [tray.box] : []),
    ...(openLeader ? [openLeader] : []),
  ];
}
