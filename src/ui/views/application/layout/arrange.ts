/**
 * Puts the boxes of a group into a grid. All boxes of a column are on exactly the same networks, so a rectangle around a run of
 * columns holds exactly the members of a network. Within that rule, the order keeps networks in one piece and arrows short.
 */
import type { GraphArrow, GraphBox, GraphGroup } from './types.ts';

export interface Cell {
  readonly column: number;
  readonly row: number;
}

export interface Grid {
  readonly rows: number;
  /** One box of each column, which stands for its role and networks, and all boxes in it. */
  readonly columns: readonly { readonly like: GraphBox; readonly boxes: readonly GraphBox[] }[];
  readonly cells: ReadonlyMap<string, Cell>;
  /** Lower is easier to read. */
  readonly cost: number;
}

/** Boxes with the same role and the same networks. */
export type Zone = readonly GraphBox[];

/** Larger inputs keep their initial order, because the searches are cubic. */
const MOST_ZONES_SEARCHED = 12;
const MOST_CELLS_SEARCHED = 48;
const SPLIT_NETWORK_COST = 1000;
const ROW_COST = 3;

export function orderedZones({ boxes, arrows }: GraphGroup): Zone[] {
  const byKey = new Map<string, GraphBox[]>();
  for (const box of boxes) {
    const key = JSON.stringify([box.role, box.networks.toSorted()]);
    byKey.set(key, [...(byKey.get(key) ?? []), box]);
  }
  const withRole = (role: GraphBox['role']): Zone[] => [...byKey.values()].filter(([first]) => first!.role === role);
  const whole = (members: readonly Zone[]): Zone[] => [...withRole('caller'), ...members, ...withRole('outsider')];
  let best = withRole('member');
  if (best.length > MOST_ZONES_SEARCHED) return whole(best);
  const [leading] = best;
  // Of two mirror images, the one that begins with the first box wins.
  const costOf = (order: readonly Zone[]): number => orderCost(whole(order), arrows) + order.indexOf(leading!) / 100;
  let bestCost = costOf(best);
  for (let improved = true; improved; ) {
    improved = false;
    for (const order of neighbourOrders(best)) {
      const cost = costOf(order);
      if (cost < bestCost) [best, bestCost, improved] = [order, cost, true];
    }
  }
  return whole(best);
}

function* neighbourOrders(zones: readonly Zone[]): Generator<Zone[]> {
  yield zones.toReversed();
  for (const [from, zone] of zones.entries())
    for (let to = 0; to < zones.length; to++) if (to !== from) yield zones.toSpliced(from, 1).toSpliced(to, 0, zone);
}

function orderCost(zones: readonly Zone[], arrows: readonly GraphArrow[]): number {
  const position = new Map(zones.flatMap((zone, index) => zone.map(({ id }) => [id, index] as const)));
  let cost = 0;
  for (const [index, [first]] of zones.entries()) {
    const before = zones[index - 1]?.[0]?.networks ?? [];
    cost += SPLIT_NETWORK_COST * first!.networks.filter((network) => !before.includes(network)).length;
  }
  for (const { from, to } of arrows) cost += Math.abs(position.get(from)! - position.get(to)!);
  return cost;
}

export function arrange(zones: readonly Zone[], arrows: readonly GraphArrow[], rows: number): Grid {
  const cells = new Map<string, Cell>();
  let first = 0;
  const slotsOfZones = zones.map((zone) => {
    const count = Math.ceil(zone.length / rows);
    const slots = Array.from({ length: count * rows }, (_, index): Slot => {
      const cell = { column: first + Math.floor(index / rows), row: index % rows };
      const box = zone[index];
      if (box) cells.set(box.id, cell);
      return { cell, box };
    });
    first += count;
    return slots;
  });
  const total = (): number =>
    arrows.reduce((sum, { from, to }) => sum + arrowCost(cells.get(from)!, cells.get(to)!), ROW_COST * rows);
  const swap = (a: Slot, b: Slot): void => {
    [a.box, b.box] = [b.box, a.box];
    for (const { box, cell } of [a, b]) if (box) cells.set(box.id, cell);
  };
  let cost = total();
  for (let improved = first * rows <= MOST_CELLS_SEARCHED; improved; ) {
    improved = false;
    for (const slots of slotsOfZones)
      for (const [index, a] of slots.entries())
        for (const b of slots.slice(index + 1)) {
          if (!a.box && !b.box) continue;
          swap(a, b);
          const swapped = total();
          if (swapped < cost) [cost, improved] = [swapped, true];
          else swap(a, b);
        }
  }
  const slots = slotsOfZones.flat();
  // A zone has fewer empty cells than rows, so no column is empty.
  const columns = Array.from({ length: first }, (_, column) => {
    const boxes = slots.slice(column * rows, (column + 1) * rows).flatMap(({ box }) => box ?? []);
    return { like: boxes[0]!, boxes };
  });
  return { rows, columns, cells, cost };
}

interface Slot {
  readonly cell: Cell;
  box: GraphBox | undefined;
}

/** Counts the bends and the length of the route that an arrow will get. */
function arrowCost(from: Cell, to: Cell): number {
  const across = Math.abs(from.column - to.column);
  const down = Math.abs(from.row - to.row);
  const backwards = to.column < from.column ? 0.125 : 0;
  if (across === 1) return (down === 0 ? 0 : 1 + down / 4) + backwards;
  if (across === 0 && down === 1) return 1.5;
  return 3 + across / 2 + down + backwards;
}
