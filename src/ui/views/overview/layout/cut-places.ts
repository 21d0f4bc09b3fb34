/** Finds where the picture's network can be cut by a click: at a node's cables, and in the gaps between the cards. */
import type { Box } from '../../../state/geometry.ts';
import type { Card, Layout } from './layout.ts';
import { sessionStub } from './routes.ts';

const TARGET_WIDTH = 24;

const around = (x: number, top: number, bottom: number): Box => ({
  x: x - TARGET_WIDTH / 2,
  y: top,
  w: TARGET_WIDTH,
  h: bottom - top,
});

export interface Cable {
  /** The layer that draws the line. */
  layer: 'managers' | 'network';
  box: Box;
}

/** A host has one cable. The picture draws it up to the sessions, and down to the clients. */
export function cablesOf({ model, openLeader }: Layout, card: Card): Cable[] {
  const { node, box, row, ports } = card;
  const isLeading = node.name === model.leader && !openLeader && model.nodes.some(({ session }) => session);
  const upper: Cable = { layer: 'managers', box: around(sessionStub(card)[0]!.x, row.sessionLine, box.y) };
  return [
    ...(node.session || isLeading ? [upper] : []),
    ...ports.map(({ x, y }): Cable => ({ layer: 'network', box: around(x, y, row.clientLine) })),
  ];
}

export interface Gap {
  box: Box;
  /** The hosts of its island that stand before it. */
  side: string[];
  /** It lies between two islands. */
  isCut: boolean;
}

export function gapsOf(layout: Layout): Gap[] {
  const cards = [...layout.cards.values()];
  return cards.flatMap(({ box, row, node }, index) => {
    const next = cards[index + 1];
    if (next?.row !== row) return [];
    const x = box.x + box.w;
    return {
      box: { x, y: row.top, w: next.box.x - x, h: row.bottom - row.top },
      side: cards.slice(0, index + 1).flatMap((card) => (card.node.island === node.island ? card.node.name : [])),
      isCut: next.node.island !== node.island,
    };
  });
}
