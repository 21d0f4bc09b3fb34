/**
 * Compares the requests that used to be answered with those that are now. It follows the recorded connections from the clients to
 * the first service that cannot answer. A service that has never answered is no surprise, and overload has its own findings.
 */
import type { ConnectionView, Workload } from '../../../protocol/connection-view.ts';
import type { RequestsSurprise } from '../../../protocol/surprise.ts';
import { latest } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { RECENT } from '../../findings/failure-causes.ts';
import type { Found } from '../../findings/rule.ts';
import { affectedVisits } from './affected-visits.ts';
import { failuresOnTheWay } from './failures-on-the-way.ts';
import { causeOf, type Outage, outageOf, type Unanswered } from './outage.ts';
import { uncountedWrites } from './uncounted-writes.ts';

export function compareRequests(situation: Situation, found: Found): RequestsSurprise[] {
  const unanswered = unansweredServices(situation);
  const outages = [...new Set(unanswered.map(({ is }) => is))].map((kind) =>
    surpriseOf(
      unanswered.filter(({ is }) => is === kind),
      situation,
    ),
  );
  // An outage that the visitors have met comes first.
  outages.sort((a, b) => b.visits.length - a.visits.length);
  return [...outages, ...uncountedWrites(situation), ...failuresOnTheWay(situation, found)];
}

/** Returns the nearest to the clients first. A service behind one that cannot answer is not the reason why requests fail. */
function unansweredServices(situation: Situation): Unanswered[] {
  const connections = (situation.snapshot.network?.connections ?? []).filter(
    ({ to, succeeded }) => to?.kind === 'service' && succeeded > 0,
  );
  const isCalled = ({ id }: Workload): boolean => connections.some(({ to, from }) => to?.id === id && from?.id !== id);
  const pending = new Set([
    ...connections.filter(({ from }) => !from),
    ...connections.filter(({ from }) => from && !isCalled(from)),
  ]);
  const unanswered = new Map<string, Unanswered>();
  for (const connection of pending) {
    const service = connection.to!;
    const outage = outageOf(service.id, situation);
    // A new task that is still starting may be waiting for a service behind it.
    const isUsed = ({ from, lastFailure }: ConnectionView): boolean =>
      from?.id === service.id && (!outage || (lastFailure?.at ?? 0) > outage.since.at + RECENT);
    for (const next of connections.filter(isUsed)) pending.add(next);
    if (outage && isMissed(connection, outage, situation)) unanswered.set(service.id, { ...outage, service });
  }
  return [...unanswered.values()];
}

/** A request to a dead host fails only at its timeout, so it is enough that the connection was in use. */
function isMissed(
  { to, lastSuccessAt, lastFailure }: ConnectionView,
  { is, since }: Outage,
  situation: Situation,
): boolean {
  if (situation.history.services.services.get(to!.id)?.removed) return false;
  const failedAt = lastFailure?.at ?? 0;
  if (is === 'lost' || is === 'paused') return Math.max(lastSuccessAt ?? 0, failedAt) > since.at - RECENT;
  return failedAt >= since.at && situation.now - failedAt < RECENT;
}

function surpriseOf(unanswered: readonly Unanswered[], situation: Situation): RequestsSurprise {
  const last = latest(unanswered.map(({ since }) => since))!;
  return {
    is: 'requests',
    id: `requests:${unanswered[0]!.is}`,
    effect: 'all',
    since: last.at,
    event: last.id,
    services: unanswered.map(({ service }) => service.name),
    visits: affectedVisits(
      unanswered.map(({ service }) => service.id),
      unanswered[0]!.is === 'cut-off',
      situation,
    ),
    cause: causeOf(unanswered, situation),
  };
}
