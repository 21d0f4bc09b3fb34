/**
 * Sorts the boxes of a group (a stack) into layers, which become the diagram's columns: `vote -> redis` puts `redis` in
 * a later layer if they share their networks. Boxes with the same role and networks form a zone. The zones are ordered
 * so that each network stays in one piece and the callers' arrows are short. Within a zone, a box comes after those
 * that call it. No arrow stays within a layer.
 */
import type { GraphArrow, GraphBox, GraphGroup } from './types.ts';

export type Layer = readonly GraphBox[];
type Zone = readonly GraphBox[];

/** More zones keep their initial order, because the search is cubic. */
const MAX_ZONES_SEARCHED = 12;
const SPLIT_NETWORK_COST = 1000;

export function layersOf({ boxes, arrows }: GraphGroup, hasAreas: boolean): Layer[] {
  const drawn = boxes.filter(({ role }) => hasAreas || role !== 'vacancy');
  const zones = [...Map.groupBy(drawn, ({ role, networks }) => `${role} ${hasAreas && networks.toSorted()}`).values()];
  // Only the callers' arrows order the zones. Calls between members appear one by one, and would keep reordering them.
  const callers = new Set(boxes.filter(({ role }) => role === 'caller').map(({ id }) => id));
  const incoming = arrows.filter(({ from }) => callers.has(from));
  return orderZones(zones, incoming).flatMap((zone, index, all) => layersIn(zone, all[index - 1] ?? [], arrows));
}

/** Moves one zone of members at a time, for as long as that lowers the cost. */
function orderZones(zones: readonly Zone[], arrows: readonly GraphArrow[]): Zone[] {
  const withRole = (role: GraphBox['role']): Zone[] => zones.filter(([first]) => first!.role === role);
  const [before, after] = [withRole('caller'), [...withRole('outsider'), ...withRole('vacancy')]];
  let best = withRole('member');
  const [leading] = best;
  // Of two mirror images, the one that begins with the first box wins.
  const costOf = (order: readonly Zone[]): number =>
    orderCost([...before, ...order, ...after], arrows) + order.indexOf(leading!) / 100;
  let bestCost = costOf(best);
  for (let improved = best.length <= MAX_ZONES_SEARCHED; improved;) {
    improved = false;
    const moves = best.flatMap((zone, from) => best.map((_, to) => best.toSpliced(from, 1).toSpliced(to, 0, zone)));
    for (const order of [best.toReversed(), ...moves]) {
      const cost = costOf(order);
      if (cost < bestCost) [best, bestCost, improved] = [order, cost, true];
    }
  }
  return [...before, ...best, ...after];
}

/** Charges for each stretch of zones that a network covers, and a little for each zone that an arrow spans. */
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

/** Splits a zone into layers. Boxes that the previous zone calls come first, and unlinked ones last. */
function layersIn(zone: Zone, previous: Zone, arrows: readonly GraphArrow[]): Layer[] {
  const pairs = new Set(arrows.map(({ from, to }) => `${from}>${to}`));
  const calls = (from: GraphBox, to: GraphBox): boolean => pairs.has(`${from.id}>${to.id}`);
  const areLinked = (a: GraphBox, b: GraphBox): boolean => calls(a, b) || calls(b, a);
  const seen = new Set<GraphBox>();
  // A depth-first search finishes every box after those that it calls, except in a cycle.
  const postOrder = (box: GraphBox): GraphBox[] => {
    if (seen.has(box)) return [];
    seen.add(box);
    return [
      ...zone
        .filter((other) => calls(box, other))
        .toReversed()
        .flatMap(postOrder),
      box,
    ];
  };
  const inCallOrder = (starts: Zone): GraphBox[] => starts.toReversed().flatMap(postOrder).reverse();
  const entries = zone.filter((box) => previous.some((other) => calls(other, box)));
  const linked = zone.filter((box) => zone.some((other) => areLinked(box, other)));
  const layers: GraphBox[][] = [];
  for (const box of [...inCallOrder(entries), ...inCallOrder(linked)]) {
    const depth = layers.findLastIndex((layer) => layer.some((other) => areLinked(box, other))) + 1;
    layers[depth] = [...(layers[depth] ?? []), box];
  }
  return [...layers, zone.filter((box) => !seen.has(box))].filter(({ length }) => length > 0);
}
