/** Collects the Overview's objects and labels for the one pass that places them. */
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import type { Point } from '../../../state/geometry.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { type Obstacle, placeLabels } from '../../canvas/labels/place-labels.ts';
import type { Layout } from '../layout/layout.ts';
import { portWidthOf } from '../layout/ports.ts';
import { LABEL_KINDS, type StandingLabels } from './label.ts';
import { laneLabels } from './lane-labels.ts';
import { networkNames } from './network-names.ts';
import { nodeLabels } from './node-labels.ts';

/** A port's button is this high, even where its label is lower. */
const PORT_BUTTON = 24;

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

function objectsOf({ cards, density, tray, openLeader, rows, left, right }: Layout): Obstacle[] {
  const h = Math.max(PORT_BUTTON, density.label + 9);
  const portBox = ({ x, y }: Point, text: string): Obstacle[] => {
    const w = portWidthOf(text, density);
    return text ? [{ x: x - w / 2, y: y - h / 2, w, h }] : [];
  };
  return [
    ...[...cards.values()].flatMap((card) => [
      { ...card.box, h: card.filledTo - card.box.y, of: card.node.name },
      ...portBox(card.port, card.portLabel),
      ...portBox(card.hostPort, card.hostPortLabel),
    ]),
    ...rows.flatMap(({ clientLine, end }) =>
      end > clientLine ? { x: left, y: clientLine + 6, w: right - left, h: end - clientLine - 6 } : [],
    ),
    ...(tray ? [tray.box] : []),
    ...(openLeader ? [openLeader] : []),
  ];
}
