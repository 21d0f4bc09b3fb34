/**
 * Requests are failing. Some have failed just now, and whatever made them fail is still there. A connection is one
 * caller (null for outside clients) and one target, and a "run" is a series of its failures of one kind.
 */

import type { ConnectionView, FailureRun } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FindingFigures, Severity } from '../../../protocol/finding.ts';
import type { EndpointView } from '../../../protocol/network-view.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { FAILURE_COUNTS_FOR, isNamed, resolves, targetServiceOf } from '../../assessment/requests.ts';
import { ownersOf } from '../../facts/address-owners.ts';
import { latest, SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { earlyCallOf } from '../early-calls.ts';
import {
  type ExplainedRun,
  explainRun,
  GOSSIP_DELAY,
  isRefusedByProgram,
  isServerSilent,
  lacksTasks,
  shareNetwork,
} from '../failure-causes.ts';
import { nameMismatchOf } from '../name-mismatch.ts';
import { type FindingEntry, type FindingSet, type Rule, serviceSubject } from '../rule.ts';

/** Without a known cause, it takes this many failures, and they count for less time once a request has succeeded. */
const MIN_UNEXPLAINED_FAILURES = 3;
const UNEXPLAINED_FOR = 5 * SECOND;

export const requestsFailing: Rule<'requests-failing'> = (situation, found) =>
  situation.connections.flatMap((connection) => {
    const { key, from, target, failures = [], lastFailure } = connection;
    if (!lastFailure) return [];
    const caller = situation.serviceWithId(from?.id);
    const restart = caller && restartAfter(connection, caller, situation);
    const failing = situation.assessment.failing.get(key);
    const isRecent = ({ at }: { at: Micros }): boolean =>
      situation.now - at < FAILURE_COUNTS_FOR || (restart !== undefined && at >= restart.from);
    if (!isRecent(lastFailure) || earlyCallOf(connection, situation)) return [];
    const service = targetServiceOf(connection, situation.snapshot);
    const subject = service ?? caller;
    if (!subject || (from?.kind === 'service' && !caller)) return [];
    // Keep the runs whose cause still holds, and the lasting ones of unknown cause (null). Undefined is a past cause.
    const current = failures.filter(isRecent).flatMap((run) => {
      const explained = explainRun({ run, port: target.port, caller, target: service }, situation, found);
      const { cause } = explained;
      if (cause) return run.at >= cause.origin.at ? explained : [];
      if (cause === undefined || mayWaitForNetwork(run, found, situation)) return [];
      return isUnexplained(run, connection, service, restart, situation) ? explained : [];
    });
    const removedAt = restart || !service ? removalOf(connection, caller, situation) : 0;
    const loopSince = restart?.loopSince && Math.max(restart.loopSince, removedAt);
    return runsToReport(current).map(({ run, cause, isPassedOn }) => ({
      severity: severityOf(cause, run, situation),
      // Nothing is known against the target, so the caller may have the wrong name, network or port.
      subject: serviceSubject(cause ? subject : (caller ?? subject)),
      key: cause?.subject.id === subject.id ? key : `${key}:${cause ? keyOf(cause) : 'own'}`,
      since: Math.max(Math.min(failing?.since ?? run.since, loopSince ?? run.since), cause?.origin.at ?? 0),
      causes: [cause],
      figures: {
        ...runFigures(run, connection, situation),
        ...(service && targetFigures(service, run, connection, situation, found)),
        ...(!service && removedAt > 0 && { isRemoved: true as const }),
        ...(isPassedOn && { isPassedOn }),
      },
    }));
  });

type Figures = FindingFigures['requests-failing'];

/** Describes who called which address, and how the requests ended. */
function runFigures(run: FailureRun, { from, target }: ConnectionView, situation: Situation): Figures {
  const owners = from && ownersOf(situation.snapshot, target.host, run.via ?? null);
  const caller = run.reason === 'name not found' && situation.serviceWithId(from?.id);
  return {
    from: from?.name ?? null,
    target: target.host,
    port: target.port,
    count: run.count,
    reason: run.drop ?? run.reason,
    detail: run.detail,
    ...(run.refusal && { refusal: run.refusal }),
    ...(caller && { mismatch: nameMismatchOf(target.host, caller, situation.snapshot) }),
    ...(owners && { owners }),
    ...(!from && otherHost(run, situation)),
    ...(!from && run.via && { via: run.via }),
  };
}

/** Describes the state of the service that was called. */
function targetFigures(
  service: ServiceView,
  run: FailureRun,
  { from, target }: ConnectionView,
  situation: Situation,
  found: FindingSet,
): Partial<Figures> {
  const caller = situation.serviceWithId(from?.id);
  const isRunning = !lacksTasks(service, run.at, situation);
  // If a name should resolve and does not, the caller's node has not yet learned of the tasks by gossip.
  const isUnlearned =
    run.reason === 'name not found' &&
    isRunning &&
    caller &&
    resolves(caller, service, target.host) &&
    !mayLackNetwork(caller, run, situation, found);
  const isPublished = service.ports.some(({ published }) => published === target.port);
  return {
    ...(isUnlearned && { isUnlearned: true }),
    ...(run.refusal && isNamed(service, target.host) && (isPublished ? { isByName: true } : { isUnpublished: true })),
    ...(situation.servicesWithStaleCount.has(service.id) && { hasStaleTasks: true }),
    ...(run.drop === 'port not published' && isRunning && { hasOnlyOldTasks: true }),
    ...(!isRunning && situation.runningCount(service) > 0 && { hasNewAttempt: true }),
  };
}

/** Returns true if the request may have come from an old task of an update, which is on other networks. */
function mayLackNetwork(caller: ServiceView, run: FailureRun, situation: Situation, found: FindingSet): boolean {
  if (!found.get(caller.id, 'update-running', 'update-paused')) return false;
  const lacksOne = ({ service, interfaces }: EndpointView): boolean =>
    service === caller.id && !caller.networks?.every(({ id }) => interfaces.some(({ network }) => network === id));
  const hasEndedSince = situation.taskRecordsOf(caller.id).some(({ ended }) => ended && ended.at >= run.at);
  return hasEndedSince || (situation.snapshot.network?.endpoints ?? []).some(lacksOne);
}

/** Returns a working host from which the user can try a port that a firewall closes. */
function otherHost({ detail }: FailureRun, { snapshot }: Situation): { tryFrom: string } | undefined {
  if (detail?.code !== 'port-closed') return undefined;
  const host = snapshot.machines.find(({ name, power, cable }) => name !== detail.node && power && cable);
  return host && { tryFrom: host.name };
}

/** Returns when a service of the dialled name was last removed, or 0. Within its stack, the name needs no prefix. */
function removalOf(
  { to, target: { host } }: ConnectionView,
  caller: ServiceView | undefined,
  { history }: Situation,
): Micros {
  if (to?.kind === 'container') return 0;
  const names = caller?.stack ? [host, `${caller.stack}_${host}`] : [host];
  const records = [...history.services.services.values()].filter(({ scaled }) => names.includes(scaled?.name ?? ''));
  return latest(records.map(({ removed }) => removed))?.at ?? 0;
}

/** Returns true if a silent server may be waiting for a request of its own, whose cause shows only at its timeout. */
const mayWaitForNetwork = (run: FailureRun, found: FindingSet, { now }: Situation): boolean =>
  isServerSilent(run) &&
  now - run.since < 3 * FAILURE_COUNTS_FOR &&
  found.all.some(({ traits }) => traits.causesTimeouts);

/** Keeps the oldest run of each cause. */
function runsToReport(current: readonly ExplainedRun[]): ExplainedRun[] {
  const runs = current.toSorted((a, b) => a.run.since - b.run.since);
  // A service without tasks fails every request, whatever else is wrong.
  const withoutTasks = runs.find(
    ({ run, cause }) => cause?.subject.kind === 'service' && run.drop === 'port not published',
  );
  if (withoutTasks) return [withoutTasks];
  const known = runs.filter(
    ({ cause }, at) => cause && runs.findIndex((one) => one.cause && keyOf(one.cause) === keyOf(cause)) === at,
  );
  const refused = runs.find(({ run }) => isRefusedByProgram(run));
  // A new task that does not listen yet would refuse the request later too.
  if (refused) return [...known.filter(({ run }) => run.refusal?.is !== 'starting'), refused];
  // A fault makes requests fail in many ways, not all of which show it.
  return known.length > 0 ? known : runs.slice(0, 1);
}

/** Identifies a cause. The key stays the same when a silent node is marked Down. */
const keyOf = ({ code, subject }: FindingEntry): string => subject.id || code;

interface Restart {
  /** When the task that failed last was created. */
  from: Micros;
  /** Set once task after task has failed. */
  loopSince: Micros | undefined;
}

/**
 * A caller sends nothing while it is being restarted, so the failures that its last task met still count. Returns
 * undefined unless it is being restarted and has had no answer since that task was created.
 */
function restartAfter(
  { lastSuccessAt }: ConnectionView,
  caller: ServiceView,
  situation: Situation,
): Restart | undefined {
  const slot = situation
    .failuresOf(caller)
    .find(({ failure }) => failure.kind === 'exited' || failure.kind === 'unhealthy');
  const from = slot?.record.created?.at;
  if (!slot || from === undefined || (lastSuccessAt ?? 0) >= from) return undefined;
  return { from, loopSince: slot.isRepeating ? slot.failure.streakSince.at : undefined };
}

/**
 * Returns true if a run without a known cause is worth reporting: it is long enough, is not over, and is no aftermath
 * of a change or a repair.
 */
function isUnexplained(
  run: FailureRun,
  { from, lastSuccessAt, failed }: ConnectionView,
  target: ServiceView | undefined,
  restart: Restart | undefined,
  situation: Situation,
): boolean {
  const { now, history, returned } = situation;
  const isOver = (lastSuccessAt ?? 0) > run.at && now - run.at >= UNEXPLAINED_FOR;
  const { services } = history.services;
  // A long restart delay breaks the failures up into short runs.
  const count = restart?.loopSince === undefined ? run.count : failed;
  if (count < MIN_UNEXPLAINED_FAILURES || isOver) return false;
  if (isRefusedByProgram(run))
    return [target?.id, from?.id].every((id) => run.at > (services.get(id ?? '')?.changed?.at ?? 0));
  // The caller's restarts change nothing about a target that is missing, or that is the caller itself.
  const change =
    target && target.id !== from?.id ? services.get(target.id)?.lastEvent : services.get(from?.id ?? '')?.changed;
  // No fault and no repair changes that a name is on another network.
  const isLasting = run.reason === 'name not found' && !shareNetwork(situation.serviceWithId(from?.id), target);
  // Other requests go on failing for a while after their fault has been repaired.
  const hasNeverSucceeded = lastSuccessAt === null && !isServerSilent(run);
  const repair =
    hasNeverSucceeded || isLasting ? null : latest([history.lastRepair, ...returned.map(({ repaired }) => repaired)]);
  return run.at > Math.max((change?.at ?? 0) + GOSSIP_DELAY, repair ? repair.at + FAILURE_COUNTS_FOR : 0);
}

/** Rates failures from a lost node as `progress` at first, because open requests and idle connections fail late. */
function severityOf(cause: ExplainedRun['cause'], { count }: FailureRun, { now, history }: Situation): Severity {
  const down = cause?.traits.harm === 'worked-around' && latest([cause.since, history.node(cause.subject.id)?.down]);
  const isTemporary =
    cause?.severity === 'progress' ||
    (down && (now - down.at < 2 * FAILURE_COUNTS_FOR || count < MIN_UNEXPLAINED_FAILURES));
  return isTemporary ? 'progress' : 'problem';
}
