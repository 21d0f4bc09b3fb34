/** Requests have failed just now, and whatever made them fail is still there. */
import type { ConnectionView, FailureRun } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FindingCode, Severity } from '../../../protocol/finding.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { isAfter, latest, SECOND } from '../../history/event-ref.ts';
import type { ReturnedMachine } from '../../situation/returned-nodes.ts';
import type { Situation } from '../../situation/situation.ts';
import { CLUSTER, type Entry, type Found, type Rule, serviceSubject } from '../rule.ts';
import { VXLAN_PORT } from './vxlan-blocked.ts';

/** A failure counts for this long, which covers a client's timeout and the pause before its next request. */
const RECENT = 15 * SECOND;
/** Without a known cause, it takes this many failures, and they count for less time once a request has succeeded. */
const UNEXPLAINED_FROM = 3;
const UNEXPLAINED_FOR = 5 * SECOND;
/** The load balancers learn of a task's change within this time. */
const GOSSIP = 2 * SECOND;

const NETWORK_FAULTS: ReadonlySet<FindingCode> = new Set([
  'partition',
  'vxlan-blocked',
  'mtu-mismatch',
  'node-silent',
  'node-down',
]);

export const requestsFailing: Rule<'requests-failing'> = {
  needs: 'simulator',
  find: (situation, found) =>
    (situation.snapshot.network?.connections ?? []).flatMap((connection) => {
      const { key, from, target, failures = [], lastFailure } = connection;
      if (!lastFailure) return [];
      const caller = situation.serviceWithId(from?.id ?? '');
      const restart = caller && restartAfter(connection, caller, situation);
      const isRecent = ({ at }: { at: Micros }): boolean =>
        situation.now - at < RECENT || (restart !== undefined && at >= restart.from);
      if (!isRecent(lastFailure)) return [];
      const service = targetOf(connection, situation);
      const subject = service ?? caller;
      if (!subject || (from?.kind === 'service' && !caller)) return [];
      const current = failures.filter(isRecent).flatMap((run) => {
        const known = causeOf(run, service, situation, found);
        const passedOn =
          known === null && service && isSilent(run) ? causeBehind(service, situation, found) : undefined;
        const cause = known === null ? (passedOn ?? blockedGossip(run, caller, service, found) ?? null) : known;
        const isCurrent = cause
          ? run.at >= cause.origin.at
          : cause === null &&
            !mayWaitForNetwork(run, found, situation) &&
            isUnexplained(run, connection, service, restart, situation);
        return isCurrent ? { run, cause, isPassedOn: passedOn !== undefined } : [];
      });
      return toReport(current).map(({ run, cause, isPassedOn }) => ({
        severity: severityOf(cause, situation),
        // Nothing is known against the target, so the caller may have the wrong name, network or port.
        subject: serviceSubject(cause ? subject : (caller ?? subject)),
        key: cause && cause.subject.id !== subject.id ? `${key}:${keyOf(cause)}` : key,
        since: { id: 0, at: Math.max(Math.min(run.since, restart?.loopSince ?? run.since), cause?.origin.at ?? 0) },
        causes: [cause],
        figures: {
          from: from?.name ?? null,
          target: target.host,
          port: target.port,
          count: run.count,
          reason: run.drop ?? run.reason,
          detail: run.detail,
          ...(isPassedOn && { isPassedOn }),
        },
      }));
    }),
};

function targetOf({ from, to, target }: ConnectionView, situation: Situation): ServiceView | undefined {
  const { services } = situation.snapshot;
  if (!from)
    return services.find(({ ports }) =>
      ports.some(({ published, protocol }) => published === target.port && protocol === target.protocol),
    );
  const isNamed = ({ name, networks = [] }: ServiceView): boolean =>
    name === target.host || networks.some(({ aliases }) => aliases.includes(target.host));
  return situation.serviceWithId(to?.id ?? '') ?? services.find(isNamed);
}

/** Returns null if the cause is unknown, and undefined if it is known and gone. */
function causeOf(
  run: FailureRun,
  service: ServiceView | undefined,
  situation: Situation,
  found: Found,
): Entry | null | undefined {
  const { detail, drop, via } = run;
  const idOf = (node: string): string | undefined => situation.machineNamed(node)?.nodeId ?? undefined;
  switch (detail?.code) {
    case 'powered-off':
    case 'disconnected':
    case 'daemon-down':
      return (
        found.get(idOf(detail.node), 'node-down', 'node-silent', 'node-left') ??
        found.withCode('partition').find(({ figures }) => figures.disconnected === detail.node)
      );
    case 'port-closed':
      if (detail.port === VXLAN_PORT) return found.get(idOf(detail.node), 'vxlan-blocked');
      return found
        .about(idOf(detail.node))
        .find((entry) => entry.code === 'port-blocked' && entry.figures.port === detail.port);
    case 'link-cut':
      return found.withCode('partition').find(({ figures }) => !figures.disconnected);
    case 'link-congested':
    case 'packet-loss':
    case 'backoff':
      return found.get(CLUSTER.id, 'link-degraded');
    case 'mtu-exceeded':
      return found.get(idOf(detail.node), 'mtu-mismatch');
    case 'subnet-overlap':
      return found.withCode('subnet-overlap').find(({ subject }) => subject.name === detail.network);
    case 'idle-timeout':
      return undefined;
    case 'no-reply':
    case 'server-silent': {
      const links = found.get(CLUSTER.id, 'link-degraded');
      if (links) return found.get(service?.id, 'task-paused') ?? links;
    }
  }
  const booted = drop === 'network not here' && situation.returned.find((one) => isWithoutNetworks(one, situation));
  if (booted) return found.get(booted.machine.nodeId, 'node-rejoining');
  const isEmpty = service !== undefined && (service.live ?? service.running) === 0;
  const empty = isEmpty
    ? found.get(
        service.id,
        'scaled-to-zero',
        'no-eligible-node',
        'unschedulable',
        'unallocated',
        'task-rejected',
        'not-restarted',
        'service-finished',
      )
    : undefined;
  // A host outside the swarm, or without a task in host mode, is not meant to answer.
  if (drop === 'port not published') return empty;
  // A name resolves as long as one task runs.
  const isUnknown = (drop ?? run.reason) === 'name not found' && !isEmpty;
  const isFrozen = service && isUninformed(run) && situation.machineNamed(via ?? '')?.troubles?.paused;
  return (
    empty ??
    (isFrozen ? found.absenceOf(idOf(via ?? '')) : undefined) ??
    found.get(
      isUnknown ? undefined : service?.id,
      'crash-loop',
      'task-paused',
      'unhealthy',
      'task-failed',
      'update-running',
      'tasks-missing',
    ) ??
    (service && onlyHost(service, situation, found)) ??
    null
  );
}

const isSilent = ({ detail }: FailureRun): boolean => detail?.code === 'server-silent';

/** A server may be waiting for a request of its own, which shows its cause only when it times out. */
const mayWaitForNetwork = (run: FailureRun, found: Found, { now }: Situation): boolean =>
  isSilent(run) && now - run.since < 3 * RECENT && found.all.some(({ code }) => NETWORK_FAULTS.has(code));

/** Returns the known cause of a service's own failed requests, or of those of the services that it waits for. */
function causeBehind(
  service: ServiceView,
  situation: Situation,
  found: Found,
  seen = new Set<string>(),
): Entry | undefined {
  seen.add(service.id);
  for (const connection of situation.snapshot.network?.connections ?? []) {
    if (connection.from?.id !== service.id) continue;
    const target = targetOf(connection, situation);
    for (const run of connection.failures ?? []) {
      if (situation.now - run.at >= RECENT) continue;
      const isFurther = target && isSilent(run) && !seen.has(target.id);
      const cause =
        causeOf(run, target, situation, found) ?? (isFurther ? causeBehind(target, situation, found, seen) : undefined);
      if (cause && run.at >= cause.origin.at) return cause;
    }
  }
  return undefined;
}

/** Returns the absence of a node, if the service runs only on such nodes. Its containers still run there, so it lacks no task yet. */
function onlyHost({ id, running }: ServiceView, { absent, tasks }: Situation, found: Found): Entry | undefined {
  const hosts = absent.flatMap((node) => tasks.runningOn(node.id).filter(({ serviceId }) => serviceId === id));
  return hosts.length >= running ? found.absenceOf(hosts[0]?.nodeId) : undefined;
}

interface Failing {
  run: FailureRun;
  cause: Entry | null | undefined;
  isPassedOn: boolean;
}

/** Keeps the oldest run of each cause. */
function toReport(current: readonly Failing[]): Failing[] {
  const runs = current.toSorted((a, b) => a.run.since - b.run.since);
  // A service without tasks fails every request, whatever else is wrong.
  const total = runs.find(({ run, cause }) => cause && run.drop === 'port not published');
  if (total) return [total];
  const known = runs.filter(
    ({ cause }, at) => cause && runs.findIndex((one) => one.cause && keyOf(one.cause) === keyOf(cause)) === at,
  );
  if (known.some(({ cause }) => cause?.subject.kind === 'service')) return known;
  // A fault elsewhere makes requests fail in many ways, but never makes a running program refuse them.
  const isOwn = ({ run }: Failing): boolean => known.length === 0 || run.drop === 'connection refused';
  return [...known, ...runs.filter((one) => !one.cause && isOwn(one)).slice(0, 1)];
}

/** It stays the same while a silent node is marked Down. */
const keyOf = ({ code, subject }: Entry): string => subject.id || code;

/** The request failed because its node does not know the service's tasks. */
const isUninformed = ({ drop, reason }: FailureRun): boolean =>
  (drop ?? reason) === 'name not found' || drop === 'no backend' || drop === 'no such address';

/** Without gossip, a node does not learn the names and tasks of a service that it could otherwise reach. */
function blockedGossip(
  run: FailureRun,
  caller: ServiceView | undefined,
  target: ServiceView | undefined,
  found: Found,
): Entry | undefined {
  const isReachable = !caller || caller.networks?.some(({ id }) => target?.networks?.some((own) => own.id === id));
  if (!isUninformed(run) || !isReachable || !target?.running) return undefined;
  return found.withCode('port-blocked').findLast(({ figures }) => figures.carries === 'gossip');
}

/** A daemon that has restarted gets its networks with its first session. */
function isWithoutNetworks({ machine, rejoined, repaired }: ReturnedMachine, { history }: Situation): boolean {
  const { started, firstSession } = history.nodes.machines.get(machine.name) ?? {};
  return !rejoined && !firstSession && isAfter(started, repaired);
}

interface Restart {
  /** When the task that failed last was created. */
  from: Micros;
  /** Set once task after task has failed. */
  loopSince: Micros | undefined;
}

/**
 * A caller sends nothing while it is being restarted, so the failures that its last task met still count. Returns undefined unless
 * it is being restarted and has had no answer since that task was created.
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

function isUnexplained(
  run: FailureRun,
  { from, lastSuccessAt, failed }: ConnectionView,
  target: ServiceView | undefined,
  restart: Restart | undefined,
  { now, history, returned }: Situation,
): boolean {
  const isOver = (lastSuccessAt ?? 0) > run.at && now - run.at >= UNEXPLAINED_FOR;
  const { services } = history.services;
  // The caller's restarts change nothing about a target that is missing, or that is the caller itself.
  const change =
    target && target.id !== from?.id ? services.get(target.id)?.lastEvent : services.get(from?.id ?? '')?.changed;
  // Requests that used to work go on failing for a while after their fault has been repaired.
  const repair =
    lastSuccessAt === null && !isSilent(run)
      ? null
      : latest([history.lastRepair, ...returned.map(({ repaired }) => repaired)]);
  const isSettled = run.at > Math.max((change?.at ?? 0) + GOSSIP, repair ? repair.at + RECENT : 0);
  // A long restart delay breaks the failures up into short runs.
  const count = restart?.loopSince === undefined ? run.count : failed;
  return count >= UNEXPLAINED_FROM && !isOver && isSettled;
}

/** Requests that were on their way to a node fail for a while after it has been marked Down. */
function severityOf(cause: Entry | null | undefined, { now }: Situation): Severity {
  const isPassing =
    cause?.severity === 'progress' || (cause?.code === 'node-down' && now - cause.since.at < 2 * RECENT);
  return isPassing ? 'progress' : 'problem';
}
