/**
 * Detects the surprise (an unexpected side effect) that requests which used to be answered now fail. It follows the
 * recorded connections from the clients to the first service that cannot answer. A service that has never answered is
 * no surprise, and overload has its own findings.
 */

import type { ConnectionView, Workload } from '../../../protocol/connection-view.ts';
import type { RequestsSurprise } from '../../../protocol/surprise.ts';
import { FAILURE_COUNTS_FOR } from '../../assessment/requests.ts';
import { latest } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { FindingSet } from '../../findings/rule.ts';
import { affectedVisits } from './affected-visits.ts';
import { failuresOnTheWay } from './failures-on-the-way.ts';
import { causeOf, type ServiceOutage, serviceOutageOf, type UnansweredService } from './outage.ts';
import { uncountedWrites } from './uncounted-writes.ts';

export function compareRequests(situation: Situation, found: FindingSet): RequestsSurprise[] {
  const unanswered = unansweredServices(situation).map((one) => withObstacle(one, found));
  const outages = [...Map.groupBy(unanswered, ({ is }) => is).values()].map((alike) => surpriseOf(alike, situation));
  // An outage that the visitors have met comes first, and then the one of the latest action.
  outages.sort((a, b) => Math.sign(b.visits.length) - Math.sign(a.visits.length) || b.since - a.since);
  return [...outages, ...uncountedWrites(situation), ...failuresOnTheWay(situation, found)];
}

/** If no replacement task can come, gives the reason for that in place of how the tasks ended. */
function withObstacle(outage: UnansweredService, found: FindingSet): UnansweredService {
  if (outage.is === 'no-task' && found.leaderOutage?.severity === 'problem') return { ...outage, is: 'no-leader' };
  const pending = (outage.is === 'no-task' || outage.is === 'lost') && found.get(outage.service.id, 'unschedulable');
  if (!pending) return outage;
  const { isConstrained, unavailable } = pending.figures;
  return { ...outage, is: 'no-node', suitable: isConstrained ? unavailable.map(({ node }) => node) : [] };
}

/** Returns the first service on each path that cannot answer. If `web` and its `db` are both gone, that is `web`. */
function unansweredServices(situation: Situation): UnansweredService[] {
  const connections = situation.connections.filter(({ to, succeeded }) => to?.kind === 'service' && succeeded > 0);
  const isCalled = ({ id }: Workload): boolean => connections.some(({ to, from }) => to?.id === id && from?.id !== id);
  // The search starts at the clients' connections (no `from`) and at those of callers that nobody calls, such as a
  // queue's worker. The set grows while the loop runs, so this is a breadth-first search.
  const toVisit = new Set([
    ...connections.filter(({ from }) => !from),
    ...connections.filter(
      ({ from }) => from && !isCalled(from) && serviceOutageOf(from.id, situation)?.is !== 'removed',
    ),
  ]);
  const unanswered = new Map<string, UnansweredService>();
  for (const connection of toVisit) {
    const service = connection.to!;
    const outage = serviceOutageOf(service.id, situation);
    const calls = connections.filter(({ from }) => from?.id === service.id);
    const callsToFollow = outage ? calls.filter((call) => waitsForDependency(outage, call, situation)) : calls;
    for (const next of callsToFollow) toVisit.add(next);
    if (outage && callsToFollow.length === 0 && isMissed(connection, outage, situation))
      unanswered.set(service.id, { ...outage, service });
  }
  return [...unanswered.values()];
}

/** Returns true if the service's new tasks cannot get ready, because they call a service that does not answer. */
const waitsForDependency = ({ is, since }: ServiceOutage, { key, to }: ConnectionView, situation: Situation): boolean =>
  (is === 'lost' || is === 'no-task') &&
  situation.lastFailureOn(key) > (is === 'lost' ? since.at : 0) &&
  serviceOutageOf(to!.id, situation) !== null;

/** Returns true if callers miss the service. A request to a dead host fails late, so recent use is enough. */
function isMissed(
  { key, from, to, lastSuccessAt, lastFailure }: ConnectionView,
  { is, since }: ServiceOutage,
  situation: Situation,
): boolean {
  // Nobody expects a removed service to answer its clients, and a new one may have taken its name.
  const isNameTaken = (): boolean => situation.snapshot.services.some(({ name }) => name === to!.name);
  if (is === 'removed' && (!from || isNameTaken())) return false;
  const failedAt = lastFailure?.at ?? 0;
  if (is === 'lost' || is === 'paused') return Math.max(lastSuccessAt ?? 0, failedAt) > since.at - FAILURE_COUNTS_FOR;
  return failedAt >= since.at && situation.assessment.failing.has(key);
}

function surpriseOf(unanswered: readonly UnansweredService[], situation: Situation): RequestsSurprise {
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
