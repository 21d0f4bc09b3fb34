/** Finds the failed outgoing calls that may explain why a service's task exited, for rules such as `crash-loop`. */

import type { ConnectionView, FailureRun } from '../../protocol/connection-view.ts';
import { listensElsewhere } from '../../protocol/connection-view.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Unreached } from '../../protocol/finding.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import { FAILURE_COUNTS_FOR, isNamed } from '../assessment/requests.ts';
import { SECOND } from '../facts/history/event-ref.ts';
import { DEPENDENT_EXIT_WITHIN, type Failure } from '../facts/history/task-record.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { GOSSIP_DELAY } from './failure-causes.ts';
import { nameMismatchOf } from './name-mismatch.ts';
import type { FindingEntry, FindingSet } from './rule.ts';

/** A few attempts of a crash loop fit into this time. */
const USED_WITHIN = 45 * SECOND;

/** A run of failed calls to a host, with the time of the last success there. */
type FailedCall = { host: string; run: FailureRun; lastSuccessAt: Micros };

const callsOf = ({ id }: ServiceView, { connections }: Situation): ConnectionView[] =>
  connections.filter(({ from }) => from?.id === id);

/** Returns the service's failed calls between shortly before `from` and `at`. */
function failedCalls(service: ServiceView, at: Micros, situation: Situation, from = at): FailedCall[] {
  return callsOf(service, situation)
    .flatMap(({ target: { host }, failures = [], lastSuccessAt }) =>
      failures.map((run) => ({ host, run, lastSuccessAt: lastSuccessAt ?? 0 })),
    )
    .filter(({ run }) => run.since <= at && run.at >= from - DEPENDENT_EXIT_WITHIN);
}

/** Returns the service's connections to other services of which a task ended just before `at`. */
const callsToJustEnded = (service: ServiceView, at: Micros, situation: Situation): ConnectionView[] =>
  callsOf(service, situation).filter(({ to }) => to && to.id !== service.id && hasJustEnded(to.id, at, situation));

/** Returns the host that a service failed to reach just before a time or span, and whether it has reached it since. */
export function unreachedHostOf(service: ServiceView, at: Micros, situation: Situation, from = at): Unreached {
  const calls = failedCalls(service, at, situation, from)
    .filter(({ host }) => !isOwnName(host, service))
    .sort((a, b) => b.run.at - a.run.at);
  // `{}` means that no host is to blame.
  const unanswered = calls.find(({ run, lastSuccessAt }) => lastSuccessAt <= run.at);
  if (unanswered) {
    // The end of another service's task breaks its connections without a failed request, and may be the reason instead.
    const hasOtherSuspect = callsToJustEnded(service, at, situation).some(
      ({ target }) => target.host !== unanswered.host,
    );
    return hasOtherSuspect ? {} : { unreached: unanswered.host, ...mistakeIn(unanswered, service, situation) };
  }
  const recovered = calls.find(({ lastSuccessAt }) => lastSuccessAt > from)?.host;
  if (recovered === undefined) return {};
  return { unreached: recovered, ...(hasStoppedFailing(service, recovered, situation) && { isReached: true }) };
}

/** Returns the caller's wrong name or port, if that is why the call failed. */
function mistakeIn(
  { host, run }: FailedCall,
  service: ServiceView,
  { snapshot }: Situation,
): Pick<Unreached, 'mismatch'> {
  const { refusal, reason } = run;
  if (refusal && listensElsewhere(refusal)) return { mismatch: { of: 'address', refusal } };
  const mismatch = reason === 'name not found' ? nameMismatchOf(host, service, snapshot) : undefined;
  return mismatch?.meant ? { mismatch } : {};
}

/** Returns true if no container's calls to the host still fail. They share one record, so one success is no proof. */
function hasStoppedFailing(service: ServiceView, host: string, situation: Situation): boolean {
  const { network, now } = situation.snapshot;
  const containers = network?.endpoints.filter((one) => one.service === service.id).length ?? 0;
  if (containers <= 1 && !hasJustEnded(service.id, now, situation)) return true;
  // A request that hangs shows its failure late.
  const isFresh = ({ at, reason }: FailureRun): boolean =>
    now - at < (reason === 'timed out' ? FAILURE_COUNTS_FOR : GOSSIP_DELAY);
  return !callsOf(service, situation).some(({ target, failures }) => target.host === host && failures?.some(isFresh));
}

/** Returns the services whose task ended just before this one's, and which this one has reached since. */
export function regainedServicesOf(service: ServiceView, at: Micros, situation: Situation): { regained?: string[] } {
  const names = callsToJustEnded(service, at, situation)
    .filter(
      ({ target, lastSuccessAt }) => (lastSuccessAt ?? 0) > at && hasStoppedFailing(service, target.host, situation),
    )
    .flatMap(({ to }) => to?.name ?? []);
  return names.length > 0 ? { regained: [...new Set(names)].sort() } : {};
}

/** Returns the time from which the service's calls are recent, and were made with its current spec. */
const recentSince = (service: ServiceView, situation: Situation): Micros =>
  Math.max(situation.now - USED_WITHIN, situation.historyOf(service)?.specChanged?.at ?? 0);

/** Returns a service that this one has called lately, and that runs no task now. */
export function missingDependencyOf(service: ServiceView, situation: Situation): { lacks?: string } {
  const since = recentSince(service, situation);
  for (const { to, lastSuccessAt, failures = [] } of callsOf(service, situation)) {
    const target = to?.id !== service.id && situation.serviceWithId(to?.id);
    const calledAt = Math.max(lastSuccessAt ?? 0, ...failures.map(({ at }) => at));
    if (target && calledAt >= since && situation.runningCount(target) <= 0) return { lacks: target.name };
  }
  return {};
}

/** Returns a host to which the service's last request has failed. */
export function stillFailingHostOf(service: ServiceView, situation: Situation): { stillFailing?: string } {
  const since = recentSince(service, situation);
  const call = failedCalls(service, situation.now, situation, since).find(
    ({ host, run, lastSuccessAt }) => !isOwnName(host, service) && run.at >= since && lastSuccessAt <= run.at,
  );
  return call ? { stillFailing: call.host } : {};
}

const hasJustEnded = (serviceId: string, at: Micros, situation: Situation): boolean =>
  situation
    .slotsOf(serviceId)
    .some((slot) => slot.some(({ exited }) => exited && exited.at <= at && at - exited.at < DEPENDENT_EXIT_WITHIN));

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
