/**
 * Compares what the managers have recorded about a node or a task with what is true on its host. The record lags: a
 * host that dies or leaves reports nothing, and nothing is recorded without a quorum.
 */

import { cached } from '../../lib/cached.ts';
import { outageOf, reachabilityOf } from '../../protocol/reachability.ts';
import { isAlive } from '../../protocol/really-running.ts';
import type { ContainerView, MachineView, NodeView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

/** Returns true if the host is no longer the node with this id: it is in no swarm, or has another identity by now. */
export const hasLeft = ({ swarm, nodeId }: MachineView, id: string): boolean =>
  swarm === 'inactive' || (nodeId !== null && nodeId !== id);

/**
 * Returns true for a node of a watched (real) swarm that the leader has no contact with, but has not marked Down.
 * Whether its tasks run is unknown. A simulated host is never in doubt, and neither is the leader, which is Unknown for
 * a moment after its election.
 */
export function isUnreachable(machine: MachineView | undefined, node: NodeView | undefined): boolean {
  // `known: 'node'` marks a watched host, of which only the managers' record is known.
  if (machine?.known !== 'node' || !node || node.state === 'down' || node.manager?.leader) return false;
  return node.state !== 'ready' || node.manager?.reachability === 'unreachable';
}

/** Returns true if the host's agent cannot talk to a leader. */
export const isOutOfContact = (machine: MachineView, snapshot: Snapshot): boolean =>
  cached(outOfContactBySnapshot, snapshot, outOfContact).has(machine.name);

const outOfContactBySnapshot = new WeakMap<Snapshot, ReadonlySet<string>>();

function outOfContact(snapshot: Snapshot): ReadonlySet<string> {
  const reachability = reachabilityOf(snapshot);
  const isOut = (machine: MachineView): boolean =>
    machine.known !== 'node' && (!reachability.hasQuorum || outageOf(machine, reachability, snapshot.links) !== null);
  return new Set(snapshot.machines.filter(isOut).map(({ name }) => name));
}

/** Returns the task's container if its first run goes on, even if it is paused. */
export function liveContainer(task: TaskView, machine: MachineView | undefined): ContainerView | undefined {
  const container = machine?.power ? machine.containers.find(({ taskId }) => taskId === task.id) : undefined;
  return container && isAlive(container) ? container : undefined;
}

/** Returns true for a host that believes it is in a swarm, but is not among the displayed swarm's nodes. */
export const isUnlistedHost = (
  { swarm, power }: MachineView,
  node: NodeView | undefined,
  { nodes }: Snapshot,
): boolean => !node && swarm === 'active' && power && nodes.length > 0;

export type StopCause =
  'host-removed' | 'powered-off' | 'left' | 'daemon-stopped' | 'container-ended' | 'container-rerun';

/**
 * Returns why an assigned task cannot be running, whatever state the task has. Returns null if it runs, may still
 * start, or is on a watched host.
 */
export function stopCause(task: TaskView, machine: MachineView | undefined): StopCause | null {
  if (!machine) return task.machine === null ? null : 'host-removed';
  if (machine.known === 'node') return null;
  if (!machine.power) return 'powered-off';
  const { state, isRerun } = machine.containers.find(({ taskId }) => taskId === task.id) ?? {};
  if (state === 'running' || state === 'paused') return isRerun ? 'container-rerun' : null;
  if (task.nodeId !== null && hasLeft(machine, task.nodeId)) return 'left';
  if (machine.daemon !== 'running') return 'daemon-stopped';
  // Without a container on the host, the task has ended only if it once had one.
  const hasEnded = state === undefined ? task.containerId !== null : state !== 'created' && state !== 'restarting';
  return hasEnded ? 'container-ended' : null;
}
