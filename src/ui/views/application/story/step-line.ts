/** The line of a step in the diagram. An arrow stands for the whole way, so a node's port and a load balancer are points on it. */
import type { Place, RequestStep } from '../../../../protocol/request-story.ts';
import { lengthOf, type Polyline, pointAlong } from '../../canvas/geometry.ts';
import type { DrawnCall } from '../diagram.ts';
import { type Layout, moved, type PlacedArrow, type Point, type Rect } from '../layout/types.ts';
import { isCaller, isReturning } from '../story-calls.ts';

/** How far along the arrow each place lies. Only a container is at its head, so no other packet seems to have arrived. */
const SHARES: Record<Place['is'], number> = {
  client: 0,
  port: 0.25,
  balancer: 0.5,
  node: 0.75,
  internet: 0.75,
  container: 1,
};
/** How far the loop of a service that calls itself stands out from its box. */
const LOOP = 22;

export function stepLine(step: RequestStep, call: DrawnCall, { groups }: Layout): Polyline {
  const group = groups.find(({ id }) => id === call.group)!;
  const arrow = group.arrows.find(({ id }) => id === call.link);
  // Clients have no box where all their arrows are stubs.
  const caller =
    group.boxes.find(({ id }) => id === call.fromBox)?.rect ?? group.arrows.find(({ origin }) => origin)?.origin;
  const whole = arrow ? wholeLine(arrow) : caller && loopAt(caller);
  if (!whole) return [];
  const [start, end] = sharesOf(step, call);
  const part = partOf(whole, Math.min(start, end), Math.max(start, end));
  return (start > end ? part.reverse() : part).map((point) => moved(point, group));
}

/** A stub begins under its label. Without the label, it begins at the clients' symbol. */
export const wholeLine = ({ points, origin }: PlacedArrow): Polyline =>
  origin ? points.with(0, { x: origin.x + origin.width, y: points[0]!.y }) : points;

function sharesOf(step: RequestStep, { exchange, to }: DrawnCall): [number, number] {
  const isBack = isReturning(step, exchange);
  const [first, last] = [step.way[0], step.way.at(-1)!];
  // Without a workload, the box at the arrow's head is the address itself.
  const isGoal = ({ is }: Place): boolean =>
    !to && (is === 'node' || is === 'internet' || (is === 'port' && step.kind === 'drop'));
  const shareOf = (place: Place, mayBeCaller: boolean): number =>
    mayBeCaller && isCaller(place, exchange) ? 0 : isGoal(place) ? 1 : SHARES[place.is];
  const start = shareOf(first, !isBack);
  return [start, step.way.length === 1 ? start : shareOf(last, isBack)];
}

function partOf(line: Polyline, start: number, end: number): Point[] {
  const length = lengthOf(line);
  const at = (share: number): Point => {
    const { x, y } = pointAlong(line, length * share);
    return { x, y };
  };
  const corners = line.filter((_, index) => {
    const share = lengthOf(line.slice(0, index + 1)) / length;
    return start < share && share < end;
  });
  return start === end ? [at(start)] : [at(start), ...corners, at(end)];
}

/** It goes round the top right corner, where no arrow begins or ends. */
function loopAt({ x, y, width }: Rect): Polyline {
  const [right, top, bottom] = [x + width, y - LOOP / 2, y + LOOP / 2];
  return [
    { x: right - LOOP, y },
    { x: right - LOOP, y: top },
    { x: right + LOOP, y: top },
    { x: right + LOOP, y: bottom },
    { x: right, y: bottom },
  ];
}
