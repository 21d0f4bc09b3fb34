/**
 * Finds the finding (such as a Down node) that explains why requests fail, for the `requests-failing` rule. A "run" is
 * a series of failures of one kind on one connection. `found` has the findings of the rules that have run so far.
 */

import type { FailureRun } from '../../protocol/connection-view.ts';
import { listensElsewhere } from '../../protocol/connection-view.ts';
import type { Micros } from '../../protocol/events.ts';
import type { FindingCode } from '../../protocol/finding.ts';
import type { ContainerView, ServiceView } from '../../protocol/snapshot.ts';
import { FAILURE_COUNTS_FOR, targetServiceOf } from '../assessment/requests.ts';
import { earliest, isAfter, SECOND } from '../facts/history/event-ref.ts';
import type { TaskRecord } from '../facts/history/task-record.ts';
import { callChainFrom } from '../facts/load/calls.ts';
import type { ReturnedMachine } from '../facts/situation/returned-nodes.ts';
import type { Situation } from '../facts/situation/situation.ts';
import type { FindingEntry, FindingSet } from './rule.ts';

/** The load balancers learn of a task's change within this time. */
export const GOSSIP_DELAY = 2 * SECOND;

/** The finding behind a run. Null if the cause is unknown, and undefined if it is known and has ended. */
type Cause = FindingEntry | null | undefined;

export interface ExplainedRun {
  run: FailureRun;
  cause: Cause;
  /** The cause affects a further request that the target is waiting for. */
  isPassedOn: boolean;
}

/** A run of failed requests, with the services at its ends. `caller` is absent for an outside client. */
interface FailedCall {
  run: FailureRun;
  port: number;
  caller?: ServiceView;
  target: ServiceView | undefined;
}

/** Tries in order: an overload, a direct cause, a fault behind the target, and a caller with outdated knowledge. */
export function explainRun(call: FailedCall, situation: Situation, found: FindingSet): ExplainedRun {
  const { run, caller, target } = call;
  if (run.reason === 'name not found' && !shareNetwork(caller, target)) return { run, cause: null, isPassedOn: false };
  const load = isServerSilent(run) && !found.get(target?.id, 'task-paused') && loadBehind(target, situation, found);
  if (load) return { run, cause: unlessCaughtUp(load), isPassedOn: load.subject.id !== target?.id };
  const direct = causeOf(call, situation, found);
  if (direct !== null) return { run, cause: direct, isPassedOn: false };
  const behind = target && isServerSilent(run) ? causeBehind(target, situation, found) : undefined;
  const cause =
    behind ??
    blockedGossip(call, situation, found) ??
    frozenCaller(call, situation, found) ??
    oldCaller(call, situation, found) ??
    null;
  return { run, cause, isPassedOn: behind !== undefined };
}

const loadFindingOf = (id: string | undefined, found: FindingSet): FindingEntry | undefined =>
  found.get(id, 'overloaded', 'catching-up', 'caught-up');

const unlessCaughtUp = (load: FindingEntry): FindingEntry | undefined => (load.code === 'caught-up' ? undefined : load);

/** Returns the load finding of this service or of one that it waits for. A recovery counts while its failures do. */
export function loadBehind(
  service: ServiceView | undefined,
  situation: Situation,
  found: FindingSet,
): FindingEntry | undefined {
  if (!service || situation.overloads.length === 0) return undefined;
  const loads = callChainFrom(service.id, situation.snapshot).flatMap((id) => loadFindingOf(id, found) ?? []);
  return loads.findLast(unlessCaughtUp) ?? loads.find(({ since }) => situation.now - since.at < FAILURE_COUNTS_FOR);
}

/** Counts a service's containers that were started with a published port, and those started before it. */
function containersByPort(
  { id }: ServiceView,
  port: number,
  { snapshot }: Situation,
): { current: number; old: number } {
  const own = (snapshot.network?.endpoints ?? []).filter(
    ({ service, binding }) => service === id && binding !== 'none',
  );
  const current = own.filter(({ ports }) => ports.some(({ published }) => published === port)).length;
  return { current, old: own.length - current };
}

/** Returns the finding of a locked manager, which opens no published port. `via` is null for several entry nodes. */
const lockedEntry = (via: FailureRun['via'], found: FindingSet): FindingEntry | undefined =>
  [...found.withCode('node-silent'), ...found.withCode('node-down')].find(
    ({ subject, figures }) => figures.outage === 'locked' && (via === null || via === subject.name),
  );

/**
 * Returns the direct cause of a run. Null means unknown, so the search may go on. Undefined means that the kind of
 * cause is known, and no finding reports it (any more). `drop` and `detail` say why the network dropped the packet,
 * `refusal` why a container refused it, and `via` is the node at which the requests were sent or entered.
 */
function causeOf(call: FailedCall, situation: Situation, found: FindingSet): Cause {
  const { run, port, target: service } = call;
  const { detail, drop, via, refusal } = run;
  if (drop === 'overloaded') {
    const load = loadFindingOf(service?.id, found);
    return load ? unlessCaughtUp(load) : null;
  }
  const update = found.get(service?.id, 'update-running', 'update-paused');
  if (refusal?.is === 'old-task') return service && containersByPort(service, port, situation).old ? update : undefined;
  const mapping = service?.ports.find(({ published }) => published === port);
  // Treat a refusal at an unrelated port as past: a removed service's tasks get its requests for a few seconds more.
  if (refusal?.is === 'other-port' && mapping && refusal.port !== port && refusal.port !== mapping.target && !update)
    return undefined;
  // A rule with the target REJECT refuses a connection as a closed port does.
  const rejecting = found
    .withCode('port-blocked')
    .find(({ subject, figures }) => figures.carries === 'published' && figures.port === port && subject.name === via);
  if (rejecting && run.reason === 'connection refused' && !refusal && !detail && run.at >= rejecting.since.at)
    return rejecting;
  if (isRefusedByProgram(run)) return null;
  const fault = networkFault(call, situation, found);
  if (fault !== null) return fault;
  const booted = drop === 'network not here' && situation.returned.find((one) => isWithoutNetworks(one, situation));
  if (booted) return found.get(booted.machine.nodeId, 'node-rejoining');
  if (drop === 'port not published') return service && closedPortCause(service, call, situation, found);
  return service ? taskCause(service, run, situation, found) : null;
}

/** Looks up the finding of the fault that the network has named. Returns null if it has named none. */
function networkFault({ run: { detail }, target }: FailedCall, { machineNamed }: Situation, found: FindingSet): Cause {
  const nodeId = detail && 'node' in detail ? machineNamed(detail.node)?.nodeId : undefined;
  const degradedLinks = found.ofCluster('link-degraded');
  switch (detail?.code) {
    case 'powered-off':
    case 'daemon-down':
      return found.get(nodeId, 'node-down', 'node-silent', 'node-left');
    case 'disconnected':
      return (
        found.get(nodeId, 'node-down', 'node-silent', 'node-left') ??
        found.withCode('partition').find(({ figures }) => figures.disconnected === detail.node)
      );
    case 'port-closed':
      return found
        .about(nodeId)
        .find(
          ({ code, figures }) => (code === 'port-blocked' || code === 'vxlan-blocked') && figures.port === detail.port,
        );
    case 'link-cut':
      return found.withCode('partition').find(({ figures }) => !figures.disconnected);
    case 'link-congested':
    case 'packet-loss':
    case 'backoff':
      return degradedLinks;
    case 'mtu-exceeded':
      return found.get(nodeId, 'mtu-mismatch');
    case 'subnet-overlap':
      return found.withCode('subnet-overlap').find(({ subject }) => subject.name === detail.network);
    case 'dropped-by-hand':
    case 'idle-timeout':
      return undefined;
    case 'no-reply':
    case 'server-silent': {
      if (!degradedLinks) return null;
      // A paused task may also hang behind the service that was called.
      const isLinkLikelier = degradedLinks.severity === 'problem' || found.withCode('task-paused').length === 0;
      return found.get(target?.id, 'task-paused') ?? (isLinkLikelier ? degradedLinks : undefined);
    }
    default:
      return null;
  }
}

/** These findings say why a service starts no task. */
const WITHOUT_TASKS: readonly FindingCode[] = [
  'scaled-to-zero',
  'no-eligible-node',
  'unschedulable',
  'unallocated',
  'task-rejected',
  'not-restarted',
  'service-finished',
];

/** Returns true if the task ran at that time, and had done so for long enough to be known to the load balancers. */
const wasServing = ({ running, stopped, exited }: TaskRecord, at: Micros): boolean =>
  running !== null && running.at + GOSSIP_DELAY <= at && (earliest([stopped, exited])?.at ?? at) >= at;

/**
 * Returns true if a lack of tasks explains a request that failed at `at`, and is not over. A loop's next attempt does
 * not end it, or the explanation would come and go with every restart.
 */
export function lacksTasks(service: ServiceView, at: Micros, situation: Situation): boolean {
  if (situation.runningCount(service) <= 0) return true;
  const isLooping = situation.failuresOf(service).some(({ isRepeating }) => isRepeating);
  return isLooping && !situation.taskRecordsOf(service.id).some((task) => wasServing(task, at));
}

/** Returns why a node has not opened the service's published port. */
function closedPortCause(service: ServiceView, call: FailedCall, situation: Situation, found: FindingSet): Cause {
  const { run, port } = call;
  if (lacksTasks(service, run.at, situation))
    return (
      found.get(service.id, ...WITHOUT_TASKS, 'crash-loop', 'unhealthy') ??
      shortageAfterLoss(service, situation, found) ??
      lostHost(service, situation, found)
    );
  const update = found.get(service.id, 'update-running', 'update-paused');
  const { old, current } = containersByPort(service, port, situation);
  if (update && old > 0 && current === 0) return update;
  // A host outside the swarm, or without a task in host mode, is not meant to answer.
  if (!service.ports.some(({ published, mode }) => published === port && mode === 'ingress')) return undefined;
  // A node opens a port of the routing mesh only once it has heard of a task.
  return gossipFirewall((node) => node === run.via, found) ?? lockedEntry(run.via, found);
}

/** Returns the cause that lies in the state of the service's tasks, or in a frozen node's knowledge of them. */
function taskCause(service: ServiceView, run: FailureRun, situation: Situation, found: FindingSet): Cause {
  const hasNoRunningTask = lacksTasks(service, run.at, situation);
  // A name resolves as long as one task runs.
  const isUnlearnedName = (run.drop ?? run.reason) === 'name not found' && !hasNoRunningTask;
  const entry = situation.machineNamed(run.via);
  const isFrozen = (lacksTaskKnowledge(run) || run.detail?.code === 'no-reply') && entry?.troubles?.paused;
  // In order: no task can start, the node is frozen, an update has lost a host, tasks fail, or all hosts are absent.
  return (
    (hasNoRunningTask ? found.get(service.id, ...WITHOUT_TASKS) : undefined) ??
    (isFrozen ? found.absenceOf(entry?.nodeId) : undefined) ??
    (hasNoRunningTask && found.get(service.id, 'update-running') ? lostHost(service, situation, found) : undefined) ??
    (isUnlearnedName ? undefined : found.get(service.id, ...taskProblemCodes(run, hasNoRunningTask))) ??
    absenceOfAllHosts(service, situation, found) ??
    null
  );
}

/** Returns the finding of a firewall that closes the gossip port of one of these nodes to all others. */
const gossipFirewall = (matters: (node: string) => boolean, found: FindingSet): Cause =>
  found
    .withCode('port-blocked')
    .findLast(({ subject, figures }) => figures.carries === 'gossip' && !figures.from && matters(subject.name));

/** Returns the shortage of a service that has run before. A new one is merely starting. */
function shortageAfterLoss(service: ServiceView, situation: Situation, found: FindingSet): FindingEntry | undefined {
  const hasRunBefore = situation.slotsOf(service.id).some((slot) => slot.length > 1);
  return hasRunBefore ? found.get(service.id, 'task-failed', 'tasks-missing', 'update-running') : undefined;
}

/** Returns the codes of the target's findings that can make a request fail in this way. */
function taskProblemCodes({ drop, detail }: FailureRun, hasNoRunningTask: boolean): FindingCode[] {
  // One running task is enough for a load balancer.
  if (drop === 'no backend' && !hasNoRunningTask) return ['crash-loop', 'unhealthy', 'task-failed'];
  if (drop === 'does not answer') return ['task-paused'];
  if (drop === 'not on this network' || detail?.code === 'overlay-address') return [];
  return ['crash-loop', 'unhealthy', 'task-failed', 'tasks-missing', 'update-running'];
}

/** Returns true if the program has had time to start and does not listen on the port, which no fault explains. */
export const isRefusedByProgram = ({ refusal }: FailureRun): boolean =>
  refusal?.is === 'idle' || listensElsewhere(refusal);

export const isServerSilent = ({ detail }: FailureRun): boolean => detail?.code === 'server-silent';

/**
 * Returns the known cause of a service's own failed requests, or of those of the services that it waits for. With
 * `onlyTimeouts`, the service itself still answers, so only its timeouts count.
 */
function causeBehind(
  service: ServiceView,
  situation: Situation,
  found: FindingSet,
  seen = new Set<string>(),
  onlyTimeouts = false,
): FindingEntry | undefined {
  seen.add(service.id);
  const answering: ServiceView[] = [];
  for (const connection of situation.connections) {
    if (connection.from?.id !== service.id) continue;
    const target = targetServiceOf(connection, situation.snapshot);
    for (const run of connection.failures ?? []) {
      if (situation.now - run.at >= FAILURE_COUNTS_FOR || (onlyTimeouts && run.reason !== 'timed out')) continue;
      const isFurther = target && isServerSilent(run) && !seen.has(target.id);
      const cause =
        causeOf({ run, port: connection.target.port, target }, situation, found) ??
        (isFurther ? causeBehind(target, situation, found, seen) : undefined);
      if (cause && run.at >= cause.origin.at) return cause;
    }
    if (target && situation.now - (connection.lastSuccessAt ?? Number.NEGATIVE_INFINITY) < FAILURE_COUNTS_FOR)
      answering.push(target);
  }
  // A service that answers only after a timeout of its own is too late for the client.
  for (const target of answering) {
    const cause = seen.has(target.id) ? undefined : causeBehind(target, situation, found, seen, true);
    if (cause) return cause;
  }
  return undefined;
}

/** Returns a node's absence if the service runs only on absent nodes. It lacks no task yet, as they still run. */
function absenceOfAllHosts(service: ServiceView, situation: Situation, found: FindingSet): Cause {
  const { absent, tasks } = situation;
  const hosts = absent.flatMap((node) => tasks.runningOn(node.id).filter(({ serviceId }) => serviceId === service.id));
  return hosts.length >= situation.countsOf(service).believed ? found.absenceOf(hosts[0]?.nodeId) : undefined;
}

/** Returns the absence of a node with a task that was last known to run, even if an update is under way. */
function lostHost({ id }: ServiceView, { absent, tasks }: Situation, found: FindingSet): FindingEntry | undefined {
  const host = absent.find((node) =>
    tasks.on(node.id).some(({ serviceId, state }) => serviceId === id && state === 'running'),
  );
  return found.get(host?.id, 'node-silent');
}

/** Returns true if the request failed because its node does not know the service's tasks. */
const lacksTaskKnowledge = ({ drop, reason }: FailureRun): boolean =>
  (drop ?? reason) === 'name not found' || drop === 'no backend' || drop === 'no such address';

/** Returns true if both share a network, or if the caller is an outside client, which uses a published port. */
export const shareNetwork = (caller: ServiceView | undefined, target: ServiceView | undefined): boolean =>
  !caller || (caller.networks ?? []).some(({ id }) => target?.networks?.some((own) => own.id === id));

/** Returns the absence of a node that froze before the target last changed, and runs any container of the caller. */
function frozenCaller({ run, caller, target }: FailedCall, { absent, history }: Situation, found: FindingSet): Cause {
  if (!caller || !target || run.via || !lacksTaskKnowledge(run)) return undefined;
  const changed = history.service(target.id)?.lastEvent;
  const calls = ({ state, taskId }: ContainerView): boolean =>
    state === 'running' && history.task(taskId)?.serviceId === caller.id;
  const frozen = absent.find(
    ({ outage, since, machine }) => outage === 'paused' && isAfter(changed, since) && machine?.containers.some(calls),
  );
  return found.absenceOf(frozen?.id);
}

/** Returns the finding of a Down node that sent all the requests, from replaced containers that still run. */
const oldCaller = ({ run, caller }: FailedCall, { machineNamed }: Situation, found: FindingSet): Cause =>
  caller && found.get(machineNamed(run.via)?.nodeId, 'node-down');

/**
 * Returns the firewall or partition that keeps a node from learning the service's tasks. Gossip finds a way around a
 * single cut link.
 */
function blockedGossip({ run, caller, target }: FailedCall, situation: Situation, found: FindingSet): Cause {
  const { machineNamed, tasks } = situation;
  if (!lacksTaskKnowledge(run) || !shareNetwork(caller, target) || !target || situation.countsOf(target).believed === 0)
    return undefined;
  // Between two tasks there was nothing to know.
  const records = situation.slotsOf(target.id);
  if (records.length > 0 && !records.flat().some((task) => wasServing(task, run.at))) return undefined;
  // Only the node that lacks the news, and one that has to send it, matter.
  const hosts = (node: string, service: ServiceView): boolean =>
    tasks.runningOn(machineNamed(node)?.nodeId ?? '').some(({ serviceId }) => serviceId === service.id);
  const takesPart = (node: string): boolean =>
    hosts(node, target) || (run.via ? node === run.via : !caller || hosts(node, caller));
  return (
    gossipFirewall(takesPart, found) ??
    found.withCode('partition').find(({ figures }) => figures.cutOff.some(takesPart))
  );
}

/** A daemon that has restarted gets its networks with its first session. */
function isWithoutNetworks({ machine, rejoined, repaired }: ReturnedMachine, { history }: Situation): boolean {
  const { started, firstSession } = history.machine(machine.name) ?? {};
  return !rejoined && !firstSession && isAfter(started, repaired);
}
