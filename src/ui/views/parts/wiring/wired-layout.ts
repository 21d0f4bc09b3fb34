/**
 * Types and helpers for a column diagram with its networks drawn in ("wired"), as in the Overview and the Network view.
 * A card is a node's box, a tile is a task's box, and a rail is a line in a card that links tiles to a network.
 */
import type { CSSProperties } from 'react';
import type { Box } from '../../../state/geometry.ts';
import type { CardHead } from '../card-head.ts';
import type { ColumnLayout } from '../columns/areas.ts';
import type { Heading } from '../columns/crowded-tiles.ts';
import type { ColumnFrame } from '../columns/frame.ts';
import type { ColumnPlan } from '../columns/plan.ts';
import type { PlacedTile } from '../columns/tiles.ts';
import type { PlacedPort } from './port-boxes.ts';
import type { WiredNode } from './wired-node.ts';

export interface WiredCard {
  node: WiredNode;
  box: Box;
  head: CardHead;
  tiles: PlacedTile[];
  headings: Heading[];
  /** The networks for which it has a rail, innermost first, and the distance between them. Squares have no rails. */
  rails: string[];
  railPitch: number;
  ports: PlacedPort[];
  /** The box of its load balancer, if the view draws one, and the name of the network on which that balances. */
  balancer?: { box: Box; network: string } | undefined;
}

export interface WiredLayout extends ColumnLayout {
  cards: ReadonlyMap<string, WiredCard>;
}

/** Up to this many networks have the same rail in every card. */
const FEW_NETWORKS = 3;

/** Chooses a card's rails. `room` is their total width beside the tiles, or their height if the diagram is sideways. */
export function railsOf(
  { tiles }: WiredNode,
  body: Box,
  { networks }: ColumnPlan,
  isSideways: boolean,
): Pick<WiredCard, 'rails' | 'railPitch'> & { room: number } {
  const ids = networks.map(({ id }) => id);
  const isUsedHere = (id: string): boolean => tiles.some((tile) => tile.networks.includes(id));
  const rails = ids.length <= FEW_NETWORKS && body.w >= 100 && body.h >= 50 ? ids : ids.filter(isUsedHere);
  const railPitch = !isSideways && body.w >= 150 && rails.length <= FEW_NETWORKS ? 8 : 5;
  return { rails, railPitch, room: rails.length > 0 ? rails.length * railPitch + (isSideways ? 0 : -1) : 0 };
}

/** Returns the size of a card without the strip through which the networks run. */
export function innerSize({ boxes: [first], isSideways, tasksEnd }: ColumnFrame): Pick<Box, 'w' | 'h'> {
  const { x = 0, y = 0, w = 0, h = 0 } = first ?? {};
  return isSideways ? { w: tasksEnd - x, h } : { w, h: tasksEnd - y };
}

/** Returns the CSS variables that shade the strip of a card through which the networks run. */
export function networkStripStyle({ lanes, tasksEnd, isSideways }: ColumnFrame, card: Box): CSSProperties {
  const split = `${tasksEnd + 3 - (isSideways ? card.x : card.y)}px`;
  return lanes.size > 0
    ? ({ '--split': split, '--split-towards': isSideways ? 'to right' : undefined } as CSSProperties)
    : {};
}
