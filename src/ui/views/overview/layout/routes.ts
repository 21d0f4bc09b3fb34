/**
 * Computes the line along which a request's dot moves, in diagram pixels: from the clients to a port, along a network's
 * lane (its line through all node cards), and up a rail (its branch in a card) to the task's tile.
 */

import type { RequestView } from '../../../../protocol/network-view.ts';
import type { PlacedTile } from '../../parts/columns/tiles.ts';
import type { Tile } from '../../parts/tile.ts';
import {
  clientRoute,
  findPlacedTile,
  pathFromTile,
  pathToNetwork,
  pointOnPortEdge,
  portPoint,
  projectOnto,
} from '../../parts/wiring/paths.ts';
import { lengthOf, type Polyline } from '../../shared/geometry.ts';
import type { Card, Layout } from './layout.ts';

export interface RequestRoute {
  line: Polyline;
  /** From this distance on, a label would cover the task, so the request is drawn as a dot. */
  labelledFor: number;
  /** The task that got the request. */
  target: Tile | null;
}

interface Endpoint {
  card: Card;
  placed: PlacedTile;
  tile: Tile;
  wireTo(network: string | null): Polyline | null;
}

/**
 * Returns a request's route as far as it got, or null if it began or ended outside the diagram. Square tiles have no
 * rail, so the line reaches them only if `isTraced`.
 */
export function requestRoute(layout: Layout, request: RequestView, isTraced = true): RequestRoute | null {
  const { origin, failure } = request;
  const server = request.overloaded ?? request.server;
  const sender = origin.kind === 'container' ? endpointOf(layout, origin, isTraced) : null;
  const receiver = server && endpointOf(layout, server, isTraced);
  const entry = layout.cards.get(request.entry ?? '');
  const isServerGone = server !== null && !failure && !receiver?.tile.canBeKilled;
  if ((origin.kind === 'container' && !sender) || isServerGone) return null;

  // A request that came through no published port goes from container to container, or fails beside its sender.
  if (!entry) {
    const wire = sender?.wireTo(request.network);
    if (sender && wire) return continueOverNetwork(layout, request, wire, sender.card, request.network, receiver);
    const isShown = sender && failure && (isTraced || sender.card.rails.length > 0);
    return isShown ? routeWithoutTarget(pathFromTile(layout, sender.card, sender.placed, 0).slice(0, 2)) : null;
  }
  // Any other goes along the clients' line to the port of the `entry` node, from the clients or from another node.
  const port = portPoint(layout, entry, request.target.port);
  const source = origin.kind === 'outside' ? undefined : layout.cards.get(origin.machine);
  const exit = source && pointOnPortEdge(layout, source, 0.06);
  // On a projector, a host's request to its own port makes no loop below the card.
  const isLocal = layout.model.isProjected && source === entry && request.entered;
  const approach = exit
    ? [exit, ...[exit, port].map((point) => projectOnto(layout, point, layout.clientLine))]
    : clientRoute(layout, port);
  if (!request.entered) return routeWithoutTarget(approach);
  const line = isLocal ? [port, port] : [...approach, port];
  const ingress = layout.model.networks.find(({ position }) => position === 'ingress')?.id ?? null;
  if (!layout.model.layers.includes('networks')) return routeWithoutTarget(line);
  const ingressPath = receiver?.wireTo(ingress);
  if (!receiver || (ingressPath && !entry.node.hostPorts.includes(request.target.port)))
    return continueOverNetwork(layout, request, line, entry, ingress, receiver);
  // A port published in host mode leads straight to its container.
  if (receiver.card !== entry) return failure ? routeWithoutTarget(line) : null;
  const way = [
    ...pathFromTile(layout, entry, receiver.placed, layout.tasksEnd),
    projectOnto(layout, port, layout.tasksEnd),
  ];
  return { line: [...line, ...way.reverse()], labelledFor: lengthOf(line), target: receiver.tile };
}

/**
 * Continues a line that ends in the card `from` along a network's lane, up to the receiver or to what stopped the
 * request. Returns null if it succeeded, but its receiver is not drawn on that network.
 */
function continueOverNetwork(
  layout: Layout,
  { failure, lostTowards }: RequestView,
  start: Polyline,
  from: Card,
  network: string | null,
  receiver: Endpoint | null,
): RequestRoute | null {
  const destination = receiver?.card ?? layout.cards.get(lostTowards ?? '');
  const lane = layout.model.layers.includes('networks') ? layout.lanes.get(network ?? '') : undefined;
  if (!destination || lane === undefined) return routeWithoutTarget(start);
  const line = [...start, projectOnto(layout, start.at(-1)!, lane)];
  // `share` is a position along the card's edge: 0 is its start, and 1 its end.
  const endingAt = (card: Card, share: number): RequestRoute =>
    routeWithoutTarget([...line, projectOnto(layout, pointOnPortEdge(layout, card, share), lane)]);
  const cards = [...layout.cards.values()];
  const isForward = cards.indexOf(from) < cards.indexOf(destination);
  // A request that a partition blocks ends at the last card of its own side (`island`).
  if (failure && from.node.island !== destination.node.island) {
    const side = cards.filter(({ node }) => node.island === from.node.island);
    return isForward ? endingAt(side.at(-1)!, 1) : endingAt(side[0]!, 0);
  }
  // Nothing gets into a node that is off, so the request ends beside the last one before it that runs.
  if (!destination.node.power && from.node.power) {
    const between = isForward
      ? cards.slice(0, cards.indexOf(destination))
      : cards.slice(cards.indexOf(destination)).reverse();
    return endingAt(between.findLast(({ node }) => node.power)!, isForward ? 1 : 0);
  }
  if (!receiver) return endingAt(destination, 0.5);
  const wire = receiver.wireTo(network);
  if (!wire) return failure ? routeWithoutTarget(start) : null;
  const labelledFor = lengthOf([...line, wire.at(-1)!]);
  return { line: [...line, ...wire.toReversed()], labelledFor, target: receiver.tile };
}

const routeWithoutTarget = (line: Polyline): RequestRoute => ({
  line,
  labelledFor: Number.POSITIVE_INFINITY,
  target: null,
});

function endpointOf(
  layout: Layout,
  { machine, container }: { machine: string; container: string },
  isTraced: boolean,
): Endpoint | null {
  const card = layout.cards.get(machine);
  const tile = card?.node.tiles.find((one) => one.container === container);
  const placed = card && findPlacedTile(card, (one) => one.container === container);
  if (!card || !tile || !placed) return null;
  // Without a visible wire, only the path's last point is kept: the one on the lane.
  const firstKept = isTraced || card.rails.length > 0 ? 0 : -1;
  return { card, placed, tile, wireTo: (id) => pathToNetwork(layout, card, placed, id)?.slice(firstKept) ?? null };
}
