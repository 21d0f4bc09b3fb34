/** Finds the failed outgoing calls that may explain why a service's task exited, for rules such as `crash-loop`. */

import type { ConnectionView, FailureRun } from '../../protocol/connection-view.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Unreached } from '../../protocol/finding.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { SECOND } from '../facts/history/event-ref.ts';
import { DEPENDENT_EXIT_WITHIN, type Failure } from '../facts/history/task-record.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { FAILURE_COUNTS_FOR, GOSSIP_DELAY, isNamed } from './failure-causes.ts';
import type { FindingEntry, FindingSet } from './rule.ts';

/** A few attempts of a crash loop fit into this time. */
const USED_WITHIN = 45 * SECOND;

/** Returns the service's runs of failed calls between shortly before `from` and `at`, with each host's last success. */
function failedCalls(
  service: ServiceView,
  at: Micros,
  { snapshot }: Situation,
  from = at,
): { host: string; run: FailureRun; lastSuccessAt: Micros }[] {
  return (snapshot.network?.connections ?? [])
    .filter(({ from }) => from?.id === service.id)
    .flatMap(({ target: { host }, failures = [], lastSuccessAt }) =>
      failures.map((run) => ({ host, run, lastSuccessAt: lastSuccessAt ?? 0 })),
    )
    .filter(({ run }) => run.since <= at && run.at >= from - DEPENDENT_EXIT_WITHIN);
}

/** Returns the host that a service failed to reach just before a time or span, and whether it has reached it since. */
export function unreachedHostOf(service: ServiceView, at: Micros, situation: Situation, from = at): Unreached {
  const calls = failedCalls(service, at, situation, from)
    .filter(({ host }) => !isOwnName(host, service))
    .sort((a, b) => b.run.at - a.run.at);
  const unanswered = calls.find(({ run, lastSuccessAt }) => lastSuccessAt <= run.at);
  // The end of another service's task breaks its connections without a failed request, and may be the reason instead.
  const isOtherSuspect = ({ from, to, target }: ConnectionView): boolean =>
    from?.id === service.id &&
    target.host !== unanswered?.host &&
    to !== null &&
    to.id !== service.id &&
    hasJustEnded(to.id, at, situation);
  if (unanswered)
    return situation.snapshot.network?.connections.some(isOtherSuspect) ? {} : { unreached: unanswered.host };
  const recovered = calls.find(({ lastSuccessAt }) => lastSuccessAt > from);
  if (!recovered) return {};
  return {
    unreached: recovered.host,
    ...(hasStoppedFailing(service, recovered.host, situation) && { isReached: true }),
  };
}

/** Returns true if no container's calls to the host still fail. They share one record, so one success is no proof. */
function hasStoppedFailing({ id }: ServiceView, host: string, situation: Situation): boolean {
  const { network, now } = situation.snapshot;
  const containers = network?.endpoints.filter(({ service }) => service === id).length ?? 0;
  if (containers <= 1 && !hasJustEnded(id, now, situation)) return true;
  // A request that hangs shows its failure late.
  const isFresh = ({ at, reason }: FailureRun): boolean =>
    now - at < (reason === 'timed out' ? FAILURE_COUNTS_FOR : GOSSIP_DELAY);
  return !network?.connections.some(
    ({ from, target, failures = [] }) => from?.id === id && target.host === host && failures.some(isFresh),
  );
}

/** Returns the services whose task ended just before this one's, and which this one has reached since. */
export function regainedServicesOf(service: ServiceView, at: Micros, situation: Situation): { regained?: string[] } {
  const names = (situation.snapshot.network?.connections ?? []).flatMap(({ from, to, target, lastSuccessAt }) =>
    from?.id === service.id &&
    to &&
    to.id !== service.id &&
    (lastSuccessAt ?? 0) > at &&
    hasStoppedFailing(service, target.host, situation) &&
    hasJustEnded(to.id, at, situation)
      ? to.name
      : [],
  );
  return names.length > 0 ? { regained: [...new Set(names)].sort() } : {};
}

/** Returns a service that this one has called lately, and that runs no task now. */
export function missingDependencyOf(service: ServiceView, situation: Situation): { lacks?: string } {
  const since = Math.max(situation.now - USED_WITHIN, situation.historyOf(service)?.specChanged?.at ?? 0);
  for (const { from, to, lastSuccessAt, failures = [] } of situation.snapshot.network?.connections ?? []) {
    const target = from?.id === service.id && to && to.id !== service.id && situation.serviceWithId(to.id);
    const calledAt = Math.max(lastSuccessAt ?? 0, ...failures.map(({ at }) => at));
    if (target && calledAt >= since && situation.runningCount(target) <= 0) return { lacks: target.name };
  }
  return {};
}

/** Returns a host to which the service's last request has failed. */
export function stillFailingHostOf(service: ServiceView, situation: Situation): { stillFailing?: string } {
  const since = Math.max(situation.now - USED_WITHIN, situation.historyOf(service)?.specChanged?.at ?? 0);
  const call = failedCalls(service, situation.now, situation, since).find(
    ({ host, run, lastSuccessAt }) => !isOwnName(host, service) && run.at >= since && lastSuccessAt <= run.at,
  );
  return call ? { stillFailing: call.host } : {};
}

const hasJustEnded = (serviceId: string, at: Micros, { history }: Situation): boolean =>
  [...(history.services.services.get(serviceId)?.slots.values() ?? [])].some((slot) =>
    slot.some(({ exited }) => exited && exited.at <= at && at - exited.at < DEPENDENT_EXIT_WITHIN),
  );

const isOwnName = (host: string, service: ServiceView): boolean =>
  isNamed(service, host) || host === 'localhost' || host === '127.0.0.1';

/** Returns the network findings (an idle timeout, overlapping subnets) behind the calls that failed before an exit. */
export function exitCauses(
  service: ServiceView,
  failure: Failure,
  situation: Situation,
  found: FindingSet,
): (FindingEntry | undefined)[] {
  if (failure.kind !== 'exited' || failure.exitCode === 0) return [];
  return failedCalls(service, failure.at, situation).map(({ run: { detail } }) => {
    if (detail?.code === 'idle-timeout') return found.get(service.id, 'idle-timeout');
    if (detail?.code !== 'subnet-overlap') return undefined;
    return found.withCode('subnet-overlap').find(({ subject }) => subject.name === detail.network);
  });
}
