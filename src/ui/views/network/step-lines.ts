/** The lines along which the route diagram moves a followed packet. */
import { deepEqual } from '../../../lib/deep-equal.ts';
import type { Place, RequestStep } from '../../../protocol/request-story.ts';
import type { Followed } from '../../state/followed.ts';
import { overlaps, type Point } from '../../state/geometry.ts';
import { lengthOf, type Polyline } from '../canvas/geometry.ts';
import { LOST_AT } from '../canvas/marks/mark.ts';
import { dropIn } from '../canvas/request/step-labels.ts';
import { boxAround, type LineOf, pointAt, usualRest } from '../canvas/request/story-marks.ts';
import { tileRef } from './followed-model.ts';
import { goesBack, machineOf } from './followed-route.ts';
import type { NodeLayout, RouteLayout } from './route-layout.ts';

/** A lost packet stops when a square of this side around it touches the node. */
const DROP_SIZE = 12;

/** The lines that lead to a place: from the overlay network's height, and from the nodes' own network. */
interface Approaches {
  inner: Point[];
  outer: Point[];
}

/** Other exchanges get no line, because the diagram shows only one service and one network. */
export function stepLines(
  layout: RouteLayout,
  { step: current, exchange: { caller } }: Followed,
  entry: string | null,
): LineOf {
  const isCaller = (place: Place): boolean => deepEqual(place, caller);
  return (step) => {
    if (step.exchange !== current.exchange) return [];
    const way = goesBack(step) ? step.way.toReversed() : step.way;
    const ends = way.map((place) => approachesOf(layout, place, isCaller(place), entry));
    if (!ends.every((end) => end !== null)) return [];
    // A packet that stands still stays beside its place, where its label leaves the name in sight.
    if (way.length === 1) return [ends[0]!.inner[0]!];
    const points = way.slice(1).flatMap((to, index) => {
      const side = isCaller(way[index]!) && leavesByHost(step, caller, to) ? 'outer' : 'inner';
      const line = [...ends[index]![side].toReversed(), ...ends[index + 1]![side]];
      return side === 'outer' && machineOf(to) === machineOf(caller) ? withinNode(layout, to, line) : line;
    });
    const line = points.filter((point, index) => !deepEqual(point, points[index - 1]));
    return goesBack(step) ? line.reverse() : line;
  };
}

/** Returns how far a dropped packet gets. A lost one stops at the edge of its own node or the next, never in a node between them. */
export function restShare(layout: RouteLayout, step: RequestStep, line: Polyline): number {
  if (!step.isLost) return usualRest(step);
  const [from, to] = [step.way.at(-2), step.way.at(-1)].map((place) => nodeNamed(layout, machineOf(place ?? null)));
  const detail = dropIn(step)?.detailCode;
  const isOwnFault = detail && 'node' in detail && detail.node === from?.node.name;
  const count = Math.max(1, Math.ceil(lengthOf(line) / 2));
  const shares = Array.from({ length: count + 1 }, (_, index) => index / count);
  const isAt = (node: NodeLayout | undefined, share: number): boolean =>
    node !== undefined &&
    [node.box, node.port].some((box) => overlaps(box, boxAround(pointAt(line, share), DROP_SIZE)));
  return shares.findLast((share) => (isOwnFault || !to ? isAt(from, share) : !isAt(to, share))) ?? LOST_AT;
}

function leavesByHost({ network }: RequestStep, caller: Place, to: Place): boolean {
  if (caller.is === 'client' || to.is === 'port' || to.is === 'internet') return true;
  return machineOf(caller) !== machineOf(to) && (network === null || caller.is === 'node');
}

const nodeNamed = ({ nodes }: RouteLayout, name: string | null): NodeLayout | undefined =>
  nodes.find(({ node }) => node.name === name);

/** A call to a port of the caller's own node never reaches the nodes' network. */
function withinNode(layout: RouteLayout, place: Place, line: Point[]): Point[] {
  const box = nodeNamed(layout, machineOf(place))?.box;
  return box ? line.map(({ x, y }) => ({ x: Math.max(x, box.x), y: Math.min(y, box.y + box.h) })) : line;
}

function approachesOf(layout: RouteLayout, place: Place, isCaller: boolean, entry: string | null): Approaches | null {
  if (!('machine' in place)) {
    const exit = layout.nodes[0]?.access.slice(0, -2).reverse();
    return exit ? { inner: exit, outer: exit } : null;
  }
  const node = nodeNamed(layout, place.machine);
  if (!node) return null;
  const { access, junction, box, port, tasks } = node;
  const bus = access.at(-2)!;
  const edge = { x: port.x + port.w / 2, y: port.y + port.h / 2 };
  if (place.is === 'port') return { inner: [junction, edge], outer: [bus, edge] };
  const tile = tasks.find(({ task }) => task.ref === tileRef(place));
  if (!tile) return place.is === 'container' ? null : { inner: [junction], outer: [bus, edge] };
  if (!isCaller) {
    const first = nodeNamed(layout, entry) ?? node;
    return { inner: tile.approach, outer: [first.access.at(-2)!, first.junction, ...tile.approach] };
  }
  // The caller is its node's first tile, and leaves along the node's edge, past the published port.
  const { x, y } = layout.isColumn ? { x: tile.box.x + 12, y: box.y + 2 } : { x: box.x + 5, y: tile.box.y + 8 };
  const outer = layout.isColumn
    ? [
        { x: bus.x, y },
        { x, y },
        { x, y: tile.box.y },
      ]
    : [
        { x, y: bus.y },
        { x, y },
        { x: tile.box.x, y },
      ];
  return { inner: tile.approach, outer };
}
