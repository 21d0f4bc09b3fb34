/**
 * Counts the tasks that really run. After a failure this differs from the managers' count until they notice. A
 * container is `old` if it still runs although the managers have given it up, as behind a partition. A watched swarm is
 * a real one, of which only the managers' records are known.
 */

import { isOutOfContact, isUnreachable } from '../../diagnosis/facts/actual-state.ts';
import { changedRows } from '../../lib/row-changes.ts';
import { isUp } from '../../protocol/really-running.ts';
import { rowWith } from '../../protocol/row-positions.ts';
import {
  type MachineView,
  networkKeys,
  type ServiceView,
  type Snapshot,
  type TaskView,
} from '../../protocol/snapshot.ts';
import { machineNamed, nodeWithId, taskWithId } from './rows.ts';
import { taskTally } from './task-tally.ts';

/** Numbers of tasks, by the id of their service. */
type Counts = Map<string, number>;

interface HostCount {
  containers: MachineView['containers'];
  /** Its node is Down or removed, or no decision of the managers reaches it. */
  isOutOfReach: boolean;
  counts: Counts;
  old: Counts;
}

/** The counts by service for one snapshot, and each powered host's share of them. */
interface Tally extends Pick<Snapshot, 'machines' | 'nodes' | 'tasks' | 'links'> {
  hosts: Map<string, HostCount>;
  total: Counts;
  old: Counts;
}

let latestTally: Tally = { machines: [], nodes: [], tasks: [], hosts: new Map(), total: new Map(), old: new Map() };

export interface TaskCounts {
  /** The containers that run, without `old`. On a watched swarm, the running tasks on nodes that are not Down. */
  running: number;
  /** Containers that the managers have given up on, and cannot stop. */
  old: number;
  /** Watched swarms only: those of `running` whose node is unreachable. */
  unconfirmed: number;
  /** Slots whose task has exited with code 0 and is not restarted, as in a one-shot service. Always 0 for a job. */
  finished: number;
}

export function taskCounts(snapshot: Snapshot, service: ServiceView): TaskCounts {
  // `left` counts the slots that are not restarted, and only a job has `completed`.
  const { id, left = 0, completed } = service;
  const finished = left > 0 && completed === undefined ? Math.min(left, taskTally(snapshot.tasks, id).finished) : 0;
  if (!hidesContainers(snapshot)) {
    const tally = tallyOf(snapshot);
    const old = tally.old.get(id) ?? 0;
    return { running: (tally.total.get(id) ?? 0) - old, old, unconfirmed: 0, finished };
  }
  return {
    running: service.live ?? service.running,
    old: 0,
    unconfirmed: watchedCountsOf(snapshot).unconfirmed.get(id) ?? 0,
    finished,
  };
}

/** Returns the names of the hosts that are known to run a task of the service, in the order of the snapshot. */
export function hostsRunning(snapshot: Snapshot, { id }: ServiceView): string[] {
  return snapshot.machines.filter(({ name }) => runningOn(snapshot, name)?.has(id)).map(({ name }) => name);
}

/** Counts the tasks that run on a host, by the id of their service. */
export const runningOn = (snapshot: Snapshot, host: string): Counts | undefined =>
  (hidesContainers(snapshot) ? watchedCountsOf(snapshot) : tallyOf(snapshot)).hosts.get(host)?.counts;

/** Returns true if the snapshot lists no containers: for a watched (real) swarm, and for an incident's masked one. */
const hidesContainers = ({ machines }: Snapshot): boolean => machines[0]?.known === 'node';
export const isStopping = ({ desiredState }: TaskView): boolean =>
  desiredState === 'shutdown' || desiredState === 'remove';
const countOne = (counts: Counts, service: string): Counts => counts.set(service, (counts.get(service) ?? 0) + 1);

/** The running tasks that a watched swarm reports: by host for reachable nodes, and in total for the others. */
interface WatchedCounts extends Pick<Snapshot, 'nodes' | 'tasks'> {
  hosts: Map<string, { counts: Counts }>;
  unconfirmed: Counts;
}

let latestWatchedCounts: WatchedCounts | undefined;

function watchedCountsOf(snapshot: Snapshot): WatchedCounts {
  const { nodes, tasks } = snapshot;
  if (latestWatchedCounts?.nodes === nodes && latestWatchedCounts.tasks === tasks) return latestWatchedCounts;
  latestWatchedCounts = { nodes, tasks, hosts: new Map(), unconfirmed: new Map() };
  for (const task of tasks) {
    const { serviceId, state, machine, nodeId } = task;
    if (serviceId === null || machine === null || state !== 'running') continue;
    const node = nodeWithId(snapshot, nodeId);
    if (isUnreachable(machineNamed(snapshot, machine), node)) countOne(latestWatchedCounts.unconfirmed, serviceId);
    else if (node?.state !== 'down' && !isStopping(task))
      latestWatchedCounts.hosts.set(machine, {
        counts: countOne(latestWatchedCounts.hosts.get(machine)?.counts ?? new Map(), serviceId),
      });
  }
  return latestWatchedCounts;
}

function tallyOf(snapshot: Snapshot): Tally {
  const { machines, nodes, tasks, links } = snapshot;
  const last = latestTally;
  const isCurrent = last.machines === machines && last.nodes === nodes && last.tasks === tasks && last.links === links;
  if (!isCurrent) latestTally = updateTally(last, snapshot);
  return latestTally;
}

/** Counts again only on the hosts whose containers, tasks or node have changed. */
function updateTally(before: Tally, snapshot: Snapshot): Tally {
  const { machines, nodes, tasks, links } = snapshot;
  const { removed, added } = changedRows(before.tasks, tasks);
  const changed = removed.concat(added);
  const changedHosts = new Set([...changed, ...changedRows(before.nodes, nodes).added].map(({ machine }) => machine));
  // The task of a removed node names no host, but may still have a container on any.
  const affectsAnyHost = changed.some(({ machine, nodeId }) => machine === null && nodeId !== null);
  const hosts = new Map<string, HostCount>();
  const total = new Map(before.total);
  const old = new Map(before.old);
  for (const machine of machines) {
    const { name, power, containers, nodeId } = machine;
    if (!power) continue;
    const isDown = (nodeWithId(snapshot, nodeId)?.state ?? 'down') === 'down';
    const isOutOfReach = isDown || isOutOfContact(machine, snapshot);
    const previous = before.hosts.get(name);
    const hasChangedRows = affectsAnyHost || changedHosts.has(name);
    if (previous?.containers === containers && previous.isOutOfReach === isOutOfReach && !hasChangedRows) {
      hosts.set(name, previous);
      continue;
    }
    const counts = countContainers(snapshot, containers, isOutOfReach, isDown);
    const host = { containers, isOutOfReach, ...counts };
    hosts.set(name, host);
    addCounts(total, host.counts, 1);
    addCounts(old, host.old, 1);
  }
  // Takes the earlier counts of changed and powered-off hosts out of the totals.
  for (const [name, previous] of before.hosts) {
    if (hosts.get(name) === previous) continue;
    addCounts(total, previous.counts, -1);
    addCounts(old, previous.old, -1);
  }
  return { machines, nodes, tasks, links, hosts, total, old };
}

function addCounts(total: Counts, counts: Counts, sign: 1 | -1): void {
  for (const [service, count] of counts) total.set(service, (total.get(service) ?? 0) + sign * count);
}

/** Counts a node's running containers by service. A stopping task no longer counts, unless its node cannot know. */
function countContainers(
  snapshot: Snapshot,
  containers: MachineView['containers'],
  isOutOfReach: boolean,
  isDown: boolean,
): Pick<HostCount, 'counts' | 'old'> {
  const counts: Counts = new Map();
  const old: Counts = new Map();
  const endpoints = snapshot.network?.endpoints ?? [];
  for (const container of containers) {
    const { id, taskId, stopping } = container;
    const task = taskWithId(snapshot, taskId);
    if (taskId === null || !isUp(container, task)) continue;
    const isUnwanted = !task || isStopping(task);
    const willBeStopped = !isOutOfReach || stopping;
    if (isUnwanted && willBeStopped) continue;
    // A container can outlive the record of its task.
    const service = task ? task.serviceId : rowWith(endpoints, networkKeys.endpoints, id)?.service;
    if (!service) continue;
    countOne(counts, service);
    // An unknown task may just be newer than the last manager's log, so it counts as old only on a Down node.
    const isOld = task ? isStopping(task) || nodeWithId(snapshot, task.nodeId)?.state === 'down' : isDown;
    if (isOld) countOne(old, service);
  }
  return { counts, old };
}
