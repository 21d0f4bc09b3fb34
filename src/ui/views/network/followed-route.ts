/**
 * Computes the route of a request that the user follows step by step, as far as the current step has taken it. An
 * exchange is one call with its reply; a request has several if its server calls other services.
 */
import { type Route, routeOf } from '../../../diagnosis/requests/route.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { Place, RequestStep } from '../../../protocol/request-story.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Followed } from '../../state/followed.ts';

export function followedRoute(snapshot: Snapshot, followed: Followed): Route {
  const { step, exchange } = followed;
  const route = {
    ...routeOf(snapshot, flowSoFar(followed)),
    ...(exchange.reused && reusedConnectionRoute(snapshot, followed)),
  };
  // Prefers the step's server, because the hops may name none, and the task may be gone by now.
  const server = goesBack(step) ? step.sender : step.receiver;
  if (server?.is !== 'container') return route;
  return { ...route, task: server, service: snapshot.services.find(({ id }) => id === server.service) };
}

export const goesBack = ({ kind, hops }: RequestStep): boolean =>
  kind === 'reply' || kind === 'handover' || kind === 'poll' || hops.at(-1)?.way === 'back';

export const machineOf = (place: Place | null): string | null => (place && 'machine' in place ? place.machine : null);

/** Returns the steps of the current exchange, up to the current one. */
export const stepsSoFar = ({ story, index, step }: Followed): RequestStep[] =>
  story.steps.slice(0, index + 1).filter(({ exchange }) => exchange === step.exchange);

/** Cuts the exchange's connection off at the current step. From the reply on, it is shown whole. */
function flowSoFar({ step, exchange: { flow, began } }: Followed): FlowView {
  const whole = { ...flow, openedAt: Math.min(began.at, flow.hops[0]?.at ?? began.at) };
  if (step.kind === 'recap' || (goesBack(step) && step.kind !== 'drop')) return whole;
  const { endedAt: _endedAt, serverError: _serverError, isBadAnswer: _isBadAnswer, ...open } = whole;
  const hops = flow.hops.filter(({ order }) => order <= step.order);
  return { ...open, state: step.kind === 'drop' ? 'failed' : 'out', outcome: '', hops };
}

/** Derives the route of a reused connection from the steps, because too few of its hops are recorded. */
function reusedConnectionRoute({ network }: Snapshot, followed: Followed): Pick<Route, 'via' | 'entry'> {
  const { caller, server, reused } = followed.exchange;
  const isMesh = network?.overlays.some(({ name, ingress }) => ingress && name === reused?.network);
  if (!isMesh && reused?.network && caller.is === 'container') return { via: 'direct', entry: caller.machine };
  const first = stepsSoFar(followed)[0]!;
  const port = first.way.find(({ is }) => is === 'port');
  const entry = (goesBack(first) ? first.tunnel?.to : first.tunnel?.from) ?? machineOf(port ?? server);
  if (isMesh) return { via: 'mesh', entry };
  return { via: entry === null ? 'none' : 'port', entry };
}
