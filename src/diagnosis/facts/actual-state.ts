/**
 * Compares what the managers have recorded about a node or a task with what is true on its host. The record lags: a
 * host that dies or leaves reports nothing, and nothing is recorded without a quorum.
 */

import type { ContainerView, MachineView, NodeView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { hostFacts } from '../assessment/known.ts';
import { isAlive } from '../assessment/task-state.ts';

/** Returns true if the host is no longer the node with this id: it is in no swarm, or has another identity by now. */
export const hasLeft = ({ swarm, nodeId }: MachineView, id: string): boolean =>
  swarm === 'inactive' || (nodeId !== null && nodeId !== id);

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
 * start, or its host is unknown.
 */
export function stopCause(task: TaskView, machine: MachineView | undefined): StopCause | null {
  if (!machine) return task.machine === null ? null : 'host-removed';
  const { isOn } = hostFacts(machine);
  if (isOn === 'unknown') return null;
  if (!isOn) return 'powered-off';
  const { state, isRerun } = machine.containers.find(({ taskId }) => taskId === task.id) ?? {};
  if (state === 'running' || state === 'paused') return isRerun ? 'container-rerun' : null;
  if (task.nodeId !== null && hasLeft(machine, task.nodeId)) return 'left';
  if (machine.daemon !== 'running') return 'daemon-stopped';
  // Without a container on the host, the task has ended only if it once had one.
  const hasEnded = state === undefined ? task.containerId !== null : state !== 'created' && state !== 'restarting';
  return hasEnded ? 'container-ended' : null;
}
