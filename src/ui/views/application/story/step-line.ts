/**
 * Computes the line that the packet takes in one step of a followed request. An arrow stands for the whole path between
 * two services, so a node's port and a load balancer are points on it.
 */
import type { Place, RequestStep } from '../../../../protocol/request-story.ts';
import type { Box } from '../../../state/geometry.ts';
import { type Polyline, translated } from '../../shared/geometry.ts';
import type { DrawnCall } from '../diagram.ts';
import type { Layout } from '../layout/types.ts';
import { sectionOf } from '../line-geometry.ts';
import { isCaller, isReturning } from '../story-calls.ts';

/**
 * How far along the arrow each place lies. Only a container is at its head, so no other packet seems to have arrived.
 */
const FRACTIONS: Record<Place['is'], number> = {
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
  const whole = arrow?.points ?? loopAt(group.boxes.find(({ id }) => id === call.fromBox)!.rect);
  const [start, end] = fractionsOf(step, call);
  const part = sectionOf(whole, Math.min(start, end), Math.max(start, end));
  return (start > end ? part.reverse() : part).map((point) => translated(point, group));
}

/** Returns where the step begins and ends on its arrow, from 0 at the caller to 1 at the target. */
function fractionsOf(step: RequestStep, { exchange, to }: DrawnCall): [number, number] {
  const isBack = isReturning(step, exchange);
  const [first, last] = [step.way[0], step.way.at(-1)!];
  // Without a workload, the box at the arrow's head is the address itself.
  const isTarget = ({ is }: Place): boolean =>
    !to && (is === 'node' || is === 'internet' || (is === 'port' && step.kind === 'drop'));
  const fractionOf = (place: Place, mayBeCaller: boolean): number =>
    mayBeCaller && isCaller(place, exchange) ? 0 : isTarget(place) ? 1 : FRACTIONS[place.is];
  const start = fractionOf(first, !isBack);
  return [start, step.way.length === 1 ? start : fractionOf(last, isBack)];
}

/**
 * Returns the loop for a call that stays in one box. It goes round the top right corner, where no arrow begins or ends.
 */
function loopAt({ x, y, w }: Box): Polyline {
  const [right, top, bottom] = [x + w, y - LOOP / 2, y + LOOP / 2];
  return [
    { x: right - LOOP, y },
    { x: right - LOOP, y: top },
    { x: right + LOOP, y: top },
    { x: right + LOOP, y: bottom },
    { x: right, y: bottom },
  ];
}
