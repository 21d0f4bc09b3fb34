/**
 * Computes the line of each step of a request, in diagram pixels. A step's `way` lists its stops (`Place`). A packet on
 * an overlay network runs along that network's lane, the line through all node cards. Any other packet crosses the
 * lanes, and goes between nodes along the clients' line. The code assumes an upright diagram (see `frame.ts`).
 */
import type { Place, RequestStep, RequestStory } from '../../../../protocol/request-story.ts';
import { type Box, overlaps, type Point } from '../../../state/geometry.ts';
import { lengthOf, type Polyline, pointAlong } from '../../shared/geometry.ts';
import { LOST_AT } from '../../shared/marks/mark.ts';
import { boxAround, defaultRestShare } from '../../shared/request/request-trail.ts';
import { partitionSidesOf } from '../columns/areas.ts';
import { swapIfSideways } from '../columns/frame.ts';
import type { PlacedTile } from '../columns/tiles.ts';
import { isTileAt } from '../tile.ts';
import { findPlacedTile, pathFromTile, pointOnPortEdge, portPoint, projectOnto } from './paths.ts';
import { portBox, portOf } from './port-boxes.ts';
import type { WiredCard, WiredLayout } from './wired-layout.ts';

const INTERNET_SIZE = { w: 76, h: 22 } as const;
/** Where a host's own packets leave its card, as a fraction of the ports' edge, and the size of the icon there. */
const HOST_EXIT = { share: 0.04, size: 22 } as const;
/** From a corner to a line that leaves the box there. */
const INSET = 8;
/** A detour runs this far from a card's far edge, where it misses both the ports and the clients' line. */
const DETOUR = { upright: 13, sideways: 5 } as const;

const cardOf = ({ cards }: WiredLayout, place: Place | undefined): WiredCard | undefined =>
  place && 'machine' in place ? cards.get(place.machine) : undefined;

const tileOf = (card: WiredCard, place: Place): PlacedTile | undefined =>
  findPlacedTile(card, (tile) => isTileAt(tile, place));

/** Returns the box that stands for a place. A load balancer that is not drawn is only a point on its network's lane. */
export function placeBoxOf(layout: WiredLayout, place: Place): Box | undefined {
  const { clientPath, clientLine, width, isSideways } = layout;
  if (place.is === 'client') return boxAround(clientPath[0]!, INSET);
  if (place.is === 'internet')
    return { x: width - INTERNET_SIZE.w - 2, y: isSideways ? 0 : clientLine - INTERNET_SIZE.h / 2, ...INTERNET_SIZE };
  const card = cardOf(layout, place);
  if (!card || place.is === 'balancer') return card?.balancer?.box;
  if (place.is === 'container') return tileOf(card, place)?.box;
  const port = place.is === 'port' && portOf(card.ports, place.port);
  return port ? portBox(port) : card.box;
}

/** Returns the box of the icon for a host itself, such as its shell. */
export function hostIconBox(layout: WiredLayout, place: Place): Box | undefined {
  const card = cardOf(layout, place);
  return card && boxAround(pointOnPortEdge(layout, card, HOST_EXIT.share), HOST_EXIT.size);
}

/** Returns the line that a step's packet travels. Stops on deleted hosts are skipped. */
export function stepLine(layout: WiredLayout, story: RequestStory, step: RequestStep): Polyline {
  const way = step.way.filter((place) => !('machine' in place) || cardOf(layout, place));
  const network = layout.model.networks.find(({ name }) => name === step.network)?.id;
  const { caller } = story.exchanges[step.exchange]!;
  const pathToLane = (place: Place, id: string, onward?: Place): Polyline => {
    if (place.is !== 'balancer') return pathFromPlaceToLane(layout, place, id);
    const arrival = pathFromPlaceToLane(layout, placeBeforeBalancer(story, step, place.machine) ?? place, id).at(-1)!;
    const { balancer } = cardOf(layout, place)!;
    // An answer does not pass the list of backends again.
    if (balancer?.network !== step.network || (step.kind === 'reply' && place !== way[0])) return [arrival];
    return pathFromBalancer(layout, balancer.box, arrival, onward && pathFromPlaceToLane(layout, onward, id).at(-1));
  };
  const isOutside = (place: Place): boolean => !('machine' in place) || (place.is === 'node' && caller.is === 'node');
  // A container that dials a node's port reaches it over the nodes' own network.
  const isCallerEnd = (index: number): boolean => {
    const place = way[index];
    const isNextToPort = way[index - 1]?.is === 'port' || way[index + 1]?.is === 'port';
    return isNextToPort && place?.is === 'container' && caller.is === 'container' && place.ref === caller.ref;
  };
  // Join each stop to the one before: along the lane on an overlay, below the tasks within a node, and else along the
  // clients' line. A step with a single stop is one point.
  const points = way.flatMap((to, index): Polyline => {
    const from = way[index - 1];
    if (!from && way.length > 1) return [];
    const isOnOverlay = network && ![from ?? to, to].some(isOutside) && !isCallerEnd(index - 1) && !isCallerEnd(index);
    if (!from) return (isOnOverlay ? pathToLane(to, network) : pathOut(layout, to)).slice(0, 1);
    if (isOnOverlay) {
      const [out, back] = [pathToLane(from, network, to), pathToLane(to, network)];
      return joinPaths([...out, ...detours(layout, out.at(-1)!, back.at(-1)!)], back);
    }
    const card = cardOf(layout, from);
    const staysInside = card && card === cardOf(layout, to) && (from.is === 'container' || to.is === 'container');
    const across = staysInside ? layout.tasksEnd + 2 : undefined;
    return joinPaths(pathOut(layout, from, across), pathOut(layout, to, across));
  });
  return points.filter(({ x, y }, index) => x !== points[index - 1]?.x || y !== points[index - 1]?.y);
}

/** Returns the previous stop on the same node. The balancer is drawn where that meets the lane, to avoid a detour. */
function placeBeforeBalancer({ steps }: RequestStory, { exchange }: RequestStep, machine: string): Place | undefined {
  const places = steps.flatMap((step) => (step.exchange === exchange ? step.way : []));
  const before = places[places.findIndex((place) => place.is === 'balancer' && place.machine === machine) - 1];
  return before && 'machine' in before && before.machine === machine ? before : undefined;
}

/** Returns the path from a balancer to the lane: on the side of `destination`, or else where the packet arrived. */
function pathFromBalancer(layout: WiredLayout, box: Box, arrival: Point, destination?: Point): Polyline {
  const { x, y, w, h } = swapIfSideways(layout, box);
  const uprightArrival = swapIfSideways(layout, arrival);
  const margin = Math.min(3 * INSET, w / 2);
  const inlet = Math.max(x + margin, Math.min(x + w - margin, uprightArrival.x));
  const outletTowards = (point: Point): number => (swapIfSideways(layout, point).x < inlet ? x + INSET : x + w - INSET);
  const along = destination ? outletTowards(destination) : inlet;
  return [y + h, uprightArrival.y].map((across) => swapIfSideways(layout, { x: along, y: across }));
}

/**
 * Returns the corners by which a packet on a lane avoids the unreachable nodes between `start` and `end`. The lane runs
 * through every card, so a straight line would seem to pass through those nodes.
 */
function detours(layout: WiredLayout, start: Point, end: Point): Polyline {
  const [from, to] = [swapIfSideways(layout, start), swapIfSideways(layout, end)];
  const [low, high] = [Math.min(from.x, to.x), Math.max(from.x, to.x)];
  const cards = [...layout.cards.values()].map(({ node, box }) => ({ ...swapIfSideways(layout, box), node }));
  const isAvoided = (card: (typeof cards)[number] | undefined): boolean =>
    card !== undefined && !card.node.isReachable && low < card.x && card.x + card.w < high;
  const clearance = layout.isSideways ? DETOUR.sideways : DETOUR.upright;
  const corners = cards.flatMap((card, index) => {
    const next = cards[index + 1];
    if (!next || isAvoided(card) === isAvoided(next)) return [];
    // The line leaves or rejoins the lane in the gap between these two cards.
    const x = Math.max(low, Math.min(high, (card.x + card.w + next.x) / 2));
    const onLane = { x, y: from.y };
    const outside = { x, y: card.y + card.h + clearance };
    return isAvoided(next) ? [onLane, outside] : [outside, onLane];
  });
  return (from.x < to.x ? corners : corners.toReversed()).map((corner) => swapIfSideways(layout, corner));
}

/** Joins two paths that end on the same line, by reversing the second. */
const joinPaths = (out: Polyline, back: Polyline): Polyline => [...out, ...back.toReversed()];

function pathFromPlaceToLane(layout: WiredLayout, place: Place, network: string): Polyline {
  const card = cardOf(layout, place)!;
  const tile = tileOf(card, place);
  const lane = layout.lanes.get(network)!;
  if (tile) return pathFromTile(layout, card, tile, lane, network);
  return place.is === 'port'
    ? pathOut(layout, place, lane)
    : [projectOnto(layout, pointOnPortEdge(layout, card, 0.5), lane)];
}

/** Returns the path from a place to the horizontal line at y = `across`, by default the clients' line. */
function pathOut(layout: WiredLayout, place: Place, across?: number): Polyline {
  if (place.is === 'client') return layout.clientPath;
  const card = cardOf(layout, place);
  const to = (point: Point): Point => projectOnto(layout, point, across ?? layout.clientLine);
  if (!card) {
    const { x, y, w, h } = placeBoxOf(layout, place)!;
    return [to(layout.isSideways ? { x: x + w, y: y + h } : { x, y })];
  }
  if (place.is === 'port') {
    const port = portPoint(layout, card, place.port);
    return [port, to(port)];
  }
  // On its way out of the node, a packet passes none of the published ports.
  const exit = pointOnPortEdge(layout, card, HOST_EXIT.share);
  const tile = tileOf(card, place);
  if (!tile) return [exit, to(exit)];
  const way = pathFromTile(layout, card, tile, across ?? layout.tasksEnd + 2);
  return across === undefined ? [...way, projectOnto(layout, exit, layout.tasksEnd + 2), to(exit)] : way;
}

/** Returns the middle of the longest segment on the step's lane, as a fraction of `line`. */
function fractionOnNetwork(layout: WiredLayout, step: RequestStep, line: Polyline): number {
  const lane = layout.lanes.get(layout.model.networks.find(({ name }) => name === step.network)?.id ?? '');
  const upright = line.map((point) => swapIfSideways(layout, point));
  const segments = upright.flatMap(({ x, y }, index) => {
    if (y !== lane) return [];
    const next = upright[index + 1];
    return { from: lengthOf(line.slice(0, index + 1)), length: next?.y === y ? Math.abs(next.x - x) : 0 };
  });
  const [longest] = segments.sort((a, b) => b.length - a.length);
  return longest && line.length > 1 && step.kind !== 'balance'
    ? (longest.from + longest.length / 2) / lengthOf(line)
    : defaultRestShare(step);
}

/** Returns the fraction of its line at which a packet stops. A drop is at a partition, a node's edge or the end. */
export function packetRestFraction(layout: WiredLayout, story: RequestStory, step: RequestStep): number {
  const line = stepLine(layout, story, step);
  if (step.kind !== 'drop') return fractionOnNetwork(layout, step, line);
  const length = lengthOf(line);
  const [from, to] = [cardOf(layout, step.way.at(-2)), cardOf(layout, step.way.at(-1))];
  if (length === 0 || !to || from === to) return step.isLost ? LOST_AT : 1;
  // Sample the line at every pixel, to find where it leaves or enters a box.
  const points = Array.from({ length: Math.ceil(length) }, (_, travelled) => pointAlong(line, travelled));
  const isNear = (box: Box, point: Point, tolerance: number): boolean => overlaps(box, boxAround(point, 2 * tolerance));
  const fractionLeaving = (box: Box): number => points.findLastIndex((point) => isNear(box, point, INSET)) / length;
  const fractionEntering = (tolerance: number): number =>
    Math.max(
      0,
      points.findLastIndex((point) => !isNear(to.box, point, tolerance)),
    ) / length;
  if (!step.isLost) {
    // A refusal stops at the container's edge, unless the last hop's layer (`room`) is inside the container.
    const room = step.hops.at(-1)?.room;
    return room === 'task' || room === 'app' || step.way.at(-1)!.is !== 'container' ? 1 : fractionEntering(1);
  }
  // A lost packet stops at the partition, at an unreachable sender's edge, or else just before its target.
  if (from && from.node.island !== to.node.island) {
    const { box } = partitionSidesOf(layout).find(({ island }) => island === from.node.island)!;
    return fractionLeaving(swapIfSideways(layout, { ...swapIfSideways(layout, box), h: layout.clientLine }));
  }
  if (from && !from.node.isReachable) return fractionLeaving(from.box);
  return fractionEntering(step.way.at(-1)!.is === 'port' ? 3 * INSET : INSET / 2);
}
