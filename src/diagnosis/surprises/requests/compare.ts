/**
 * Compares the requests that used to be answered with those that are now. It follows the recorded connections from the clients to
 * the first service that cannot answer. A service that has never answered is no surprise, and overload has its own findings.
 */
import type { ConnectionView, Workload } from '../../../protocol/connection-view.ts';
import type { NoticedVisit } from '../../../protocol/story.ts';
import type { RequestsSurprise } from '../../../protocol/surprise.ts';
import { latest } from '../../facts/history/event-ref.ts';
import { chainFrom } from '../../facts/load/calls.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { RECENT } from '../../findings/failure-causes.ts';
import type { Found } from '../../findings/rule.ts';
import { causeOf, type Outage, outageOf, type Unanswered } from './outage.ts';
import { partialFailures } from './partial-failures.ts';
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
  return [...outages, ...uncountedWrites(situation), ...partialFailures(found)];
}

/** Returns the nearest to the clients first. A service behind one that cannot answer is not the reason why requests fail. */
function unansweredServices(situation: Situation): Unanswered[] {
  const connections = (situation.snapshot.network?.connections ?? []).filter(
    ({ to, succeeded }) => to?.kind === 'service' && succeeded > 0,
  );
  const isCalled = ({ id }: Workload): boolean => connections.some(({ to, from }) => to?.id === id && from?.id !== id);
  const ofClients = unansweredFrom(
    connections.filter(({ from }) => !from),
    connections,
    situation,
  );
  if (ofClients.length > 0) return ofClients;
  const ofWorkers = connections.filter(({ from }) => from && !isCalled(from) && !outageOf(from.id, situation));
  return unansweredFrom(ofWorkers, connections, situation);
}

function unansweredFrom(
  first: readonly ConnectionView[],
  connections: readonly ConnectionView[],
  situation: Situation,
): Unanswered[] {
  const pending = new Set(first);
  const unanswered = new Map<string, Unanswered>();
  for (const connection of pending) {
    const service = connection.to!;
    const outage = outageOf(service.id, situation);
    if (!outage) for (const next of connections.filter(({ from }) => from?.id === service.id)) pending.add(next);
    else if (isMissed(connection, outage, situation)) unanswered.set(service.id, { ...outage, service });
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
    visits: affectedVisits(unanswered, situation),
    cause: causeOf(unanswered),
  };
}

/** Returns the visits whose service calls one of these, once one of them keeps failing. They fail one after another. */
function affectedVisits(unanswered: readonly Unanswered[], { snapshot }: Situation): NoticedVisit[] {
  const reaches = (name: string): boolean => {
    const entry = snapshot.network?.connections.find(({ from, to }) => !from && to?.name === name)?.to;
    const chain = entry ? chainFrom(entry.id, snapshot) : [];
    return unanswered.some(({ service }) => chain.includes(service.id));
  };
  const visits = (snapshot.visitors?.applications ?? []).flatMap(({ visits, isPlain }) =>
    visits.filter(({ service }) => reaches(service)).map((visit) => ({ ...visit, isPlain })),
  );
  // Behind a partition, the callers on the same side are still answered.
  const failing = unanswered[0]!.is === 'cut-off' ? ['fails', 'unreliable'] : ['fails'];
  return visits.some(({ state }) => failing.includes(state))
    ? visits.map(({ name, isPlain }) => ({ name, isPlain }))
    : [];
}
