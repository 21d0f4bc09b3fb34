/** Deals the nodes into rows, and decides the horizontal place of each card. */
import type { Measure } from '../../canvas/geometry.ts';
import type { OverviewModel } from '../model/model.ts';
import { type CardPlan, planCard, WIRE_PITCH } from './card-layout.ts';
import type { Density } from './density.ts';

export interface RowPlan {
  density: Density;
  left: number;
  cardWidth: number;
  hasNameColumn: boolean;
  rows: (CardPlan & { x: number })[][];
}

/** The x of the vertical line that joins the client lines of all rows. */
export const CLIENT_TRUNK = 8;
export const RIGHT_MARGIN = 14;
/** Pinned cards are at most this wide. */
const PINNED_WIDTH = 320;
/** Added to the gap between two islands. */
const RIFT = { least: 20, most: 56 } as const;

/** Returns null if a card does not fit into its share of the width. Islands may add rows to a `count` above one. */
export function planRows(
  { nodes, networks, zones }: OverviewModel,
  { width, measure }: { width: number; measure: Measure },
  density: Density,
  count: number,
  hasNameColumn: boolean,
): RowPlan | null {
  const { gap } = density;
  const columns = Math.max(1, Math.ceil(nodes.length / count));
  const rows: OverviewModel['nodes'][] = [];
  for (const [index, node] of nodes.entries()) {
    const before = nodes[index - 1];
    const free = columns - (rows.at(-1)?.length ?? columns);
    // A zone begins a new row rather than be split, if the rows suffice. An island always does: its networks join on the left.
    const hosts = zones.find((zone) => zone.hosts.includes(node.name))?.hosts ?? [];
    const splitsZone = !hosts.includes(before?.name ?? '') && hosts.length > free && hosts.length <= columns;
    const splitsIsland = before?.island !== node.island && nodes[index + free]?.island === node.island;
    if (free === 0 || splitsIsland || (splitsZone && nodes.length - index <= (count - rows.length) * columns))
      rows.push([]);
    rows.at(-1)!.push(node);
  }

  const names = Math.max(0, ...networks.map(({ label }) => measure(label, density.label, 700)));
  const trunks = count > 1 ? networks.length * WIRE_PITCH : 0;
  const left = Math.ceil(hasNameColumn && names > 0 ? names + 30 : CLIENT_TRUNK + 8 + trunks);
  const riftsIn = (row: OverviewModel['nodes']): number => new Set(row.map(({ island }) => island)).size - 1;
  const rifts = Math.max(0, ...rows.map(riftsIn));
  const rift = Math.round(Math.max(RIFT.least, Math.min(RIFT.most, width / columns / 4 / Math.max(1, rifts))));
  const available = (width - left - RIGHT_MARGIN - rifts * rift + gap) / columns - gap;
  const busiest = Math.max(0, ...nodes.map(({ tiles, room }) => (room?.seats ?? tiles).length));
  const longestName = Math.max(0, ...nodes.map(({ name }) => measure(name, density.nodeName, 700)));
  const usual = density.isPinned ? PINNED_WIDTH : density.nodeName * (16 + Math.max(3, busiest));
  const cardWidth = Math.floor(Math.min(available, Math.max(usual, longestName + 3 * density.powerButton)));

  const plan: RowPlan = { density, left, cardWidth, hasNameColumn, rows: rows.map(() => []) };
  for (const [at, row] of rows.entries())
    for (const [index, node] of row.entries()) {
      const card = planCard(node, cardWidth, density, measure);
      if (!card) return null;
      plan.rows[at]!.push({ ...card, x: left + index * (cardWidth + gap) + riftsIn(row.slice(0, index + 1)) * rift });
    }
  return plan;
}
