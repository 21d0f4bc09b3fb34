/** The lines along which the route diagram moves a followed packet. */
import { deepEqual } from '../../../lib/deep-equal.ts';
import type { Place, RequestStep } from '../../../protocol/request-story.ts';
import type { Followed } from '../../state/followed.ts';
import type { Point } from '../../state/geometry.ts';
import type { LineOf } from '../canvas/request/story-marks.ts';
import { tileRef } from './followed-model.ts';
import { goesBack, machineOf } from './followed-route.ts';
import type { NodeLayout, RouteLayout } from './route-layout.ts';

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
