/**
 * Finds the requests that went straight to a task's own address. No load balancer counts those, so we number them here.
 */

import { addressOf } from '../../../diagnosis/requests/names.ts';
import { type Route, routeOf } from '../../../diagnosis/requests/route.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { splitRef } from '../../state/rows.ts';
import { type BalancedRequest, balancedRequestsOf, hasFailed } from '../shared/backends/balanced-requests.ts';

/** Returns the routes of the direct requests that reached a task, oldest first. */
const directRoutes = (snapshot: Snapshot): Route[] =>
  (snapshot.network?.flows ?? [])
    .toSorted((a, b) => a.id - b.id)
    .map((flow) => routeOf(snapshot, flow))
    .filter(({ via, task }) => via === 'direct' && task);

const directCalls = (snapshot: Snapshot, service: string): BalancedRequest[] =>
  directRoutes(snapshot)
    .filter((route) => route.service?.name === service)
    .map(({ flow, task }, index) => ({
      flow: flow.id,
      at: flow.openedAt,
      number: index + 1,
      balancer: '',
      service,
      task: splitRef(task!.ref).id,
      hasFailed: hasFailed(flow),
      isNested: flow.within !== null,
    }));

/** Returns the user's requests that have reached a task in the way that `route` does. */
export const callsTo = (snapshot: Snapshot, service: string | undefined, route: Route | null): BalancedRequest[] =>
  service && route?.via === 'direct' ? directCalls(snapshot, service) : balancedRequestsOf(snapshot);

const reachedAddress = ({ delivery }: Route): string | undefined => delivery && addressOf(delivery.after.dst);

/** For a request whose address led to no task, returns the last one that found a task there. */
export const lastRouteToAddress = (snapshot: Snapshot, { via, task, flow }: Route): Route | undefined =>
  via === 'direct' && !task
    ? directRoutes(snapshot).findLast((one) => one.flow.id < flow.id && reachedAddress(one) === flow.target.host)
    : undefined;
