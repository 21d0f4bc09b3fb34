/** Computes the click targets for network faults, in diagram pixels: nodes' cables and the gaps between cards. */
import type { Box, Point } from '../../../state/geometry.ts';
import { swapIfSideways } from '../../parts/columns/frame.ts';
import { MIN_TARGET_SIZE } from '../../parts/sizes.ts';
import { arcAnchorOf } from './arcs.ts';
import type { Card, Layout } from './layout.ts';

export interface Cable {
  /** The layer that draws the line. */
  layer: 'managers' | 'network';
  box: Box;
}

/**
 * Returns the click targets for a host's network cable. The diagram draws that one cable in several places, so there is
 * a target on the node's arc (its link to other nodes), and one on each port's line to the clients.
 */
export function cablesOf(layout: Layout, card: Card): Cable[] {
  const targetBelow = ({ x, y }: Point, h: number): Box =>
    swapIfSideways(layout, { x: x - MIN_TARGET_SIZE / 2, y, w: MIN_TARGET_SIZE, h });
  const { node, ports } = card;
  const hasArc =
    node.session || (node.name === layout.model.leader && layout.model.nodes.some(({ session }) => session));
  const anchor = arcAnchorOf(layout, card);
  return [
    ...(hasArc ? [{ layer: 'managers', box: targetBelow({ ...anchor, y: anchor.y - 18 }, 18) } as const] : []),
    ...ports.map(({ x, y }): Cable => {
      const port = swapIfSideways(layout, { x, y });
      return {
        layer: 'network',
        box: targetBelow({ ...port, y: port.y + MIN_TARGET_SIZE / 2 }, Math.max(18, layout.clientLine - port.y - 4)),
      };
    }),
  ];
}

export interface Gap {
  box: Box;
  /** The hosts before the gap that are on the same side of any existing partition. */
  side: string[];
  /** A partition already runs through this gap. */
  isCut: boolean;
}

export function gapsOf(layout: Layout): Gap[] {
  const cards = [...layout.cards.values()];
  return cards.slice(1).map((next, index) => {
    const { node } = cards[index]!;
    const { x, y, w, h } = swapIfSideways(layout, cards[index]!.box);
    return {
      box: swapIfSideways(layout, { x: x + w, y, w: swapIfSideways(layout, next.box).x - x - w, h }),
      side: cards.slice(0, index + 1).flatMap((card) => (card.node.island === node.island ? card.node.name : [])),
      isCut: next.node.island !== node.island,
    };
  });
}
