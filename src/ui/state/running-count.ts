/** Counts the tasks that really run. After a failure this differs from the managers' count until they notice. */

import { changedRows } from '../../lib/row-changes.ts';
import type { MachineView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { nodeWithId, taskWithId } from './rows.ts';

type Counts = Map<string, number>;

interface HostCount {
  containers: MachineView['containers'];
  isDown: boolean;
  counts: Counts;
}

/** The counts by service for one snapshot, and each powered host's share of them. */
interface Tally extends Pick<Snapshot, 'machines' | 'nodes' | 'tasks'> {
  hosts: Map<string, HostCount>;
  total: Counts;
}

let latest: Tally = { machines: [], nodes: [], tasks: [], hosts: new Map(), total: new Map() };

/** Returns the number of the service's containers that run. On a watched swarm, that is its running tasks on live nodes. */
export function reallyRunning(snapshot: Snapshot, service: ServiceView): number {
  const { machines, nodes, tasks } = snapshot;
  if (machines[0]?.known === 'node') return service.live ?? service.running;
  if (latest.machines !== machines || latest.nodes !== nodes || latest.tasks !== tasks)
    latest = updateTally(latest, snapshot);
  return latest.total.get(service.id) ?? 0;
}

/** Counts again only on the hosts whose containers, tasks or node have changed. */
function updateTally(before: Tally, snapshot: Snapshot): Tally {
  const { machines, nodes, tasks } = snapshot;
  const { removed, added } = changedRows(before.tasks, tasks);
  const changed = removed.concat(added);
  const touched = new Set(changed.map(({ machine }) => machine));
  // The task of a removed node names no host, but may still have a container on any.
  const isAnywhere = changed.some(({ machine, nodeId }) => machine === null && nodeId !== null);
  const hosts = new Map<string, HostCount>();
  const total = new Map(before.total);
  for (const { name, power, containers, nodeId } of machines) {
    if (!power) continue;
    const isDown = nodeWithId(snapshot, nodeId)?.state === 'down';
    const known = before.hosts.get(name);
    if (known?.containers === containers && known.isDown === isDown && !isAnywhere && !touched.has(name)) {
      hosts.set(name, known);
      continue;
    }
    const counts = countContainers(snapshot, containers, isDown);
    hosts.set(name, { containers, isDown, counts });
    add(total, counts, 1);
  }
  for (const [name, known] of before.hosts) if (hosts.get(name) !== known) add(total, known.counts, -1);
  return { machines, nodes, tasks, hosts, total };
}

function add(total: Counts, counts: Counts, sign: 1 | -1): void {
  for (const [service, count] of counts) total.set(service, (total.get(service) ?? 0) + sign * count);
}

/** Counts a node's running containers by service. A task that the managers are stopping on a live node no longer counts. */
function countContainers(snapshot: Snapshot, containers: MachineView['containers'], isDown: boolean): Counts {
  const counts: Counts = new Map();
  for (const { state, health, taskId } of containers) {
    const task = state === 'running' && health !== 'starting' ? taskWithId(snapshot, taskId) : undefined;
    if (!task?.serviceId) continue;
    const isStopping = task.desiredState === 'shutdown' || task.desiredState === 'remove';
    if (isDown || !isStopping) counts.set(task.serviceId, (counts.get(task.serviceId) ?? 0) + 1);
  }
  return counts;
}
