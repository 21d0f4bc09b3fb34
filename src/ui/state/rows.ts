/** Looks up the hosts, nodes, services and tasks of a snapshot by key, through cached indexes. */

import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import { rowWith } from '../../protocol/row-positions.ts';
import type { ContainerView, MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { nameOf as slotName } from '../../protocol/task-slot.ts';

const SHORT_ID_LENGTH = 12;

const idOf = (row: { id: string }): string => row.id;
const nameOf = (row: { name: string }): string => row.name;

export function machineNamed(snapshot: Snapshot | null, name: string | null): MachineView | undefined {
  return snapshot && name !== null ? rowWith(snapshot.machines, nameOf, name) : undefined;
}

export function nodeWithId(snapshot: Snapshot | null, id: string | null): NodeView | undefined {
  return snapshot && id !== null ? rowWith(snapshot.nodes, idOf, id) : undefined;
}

/** Returns a host's node object, by the id that its daemon knows or else by host name. */
export function nodeOfMachine(snapshot: Snapshot | null, name: string): NodeView | undefined {
  const machine = machineNamed(snapshot, name);
  return nodeWithId(snapshot, machine?.nodeId ?? null) ?? snapshot?.nodes.findLast((node) => node.machine === name);
}

export function serviceWithId(snapshot: Snapshot | null, id: string | null): ServiceView | undefined {
  return snapshot && id !== null ? rowWith(snapshot.services, idOf, id) : undefined;
}

export function taskWithId(snapshot: Snapshot | null, id: string | null): TaskView | undefined {
  return snapshot && id !== null ? rowWith(snapshot.tasks, idOf, id) : undefined;
}

/** Returns a task's host and container. If its node was removed, it names no host, but the container may remain. */
export function locateTask(
  snapshot: Snapshot | null,
  task: TaskView,
): { machine?: MachineView; container?: ContainerView } {
  const isRemoved = task.machine === null && task.nodeId !== null;
  const isOfTask = ({ taskId }: ContainerView): boolean => taskId === task.id;
  const machine = isRemoved
    ? snapshot?.machines.find(({ containers }) => containers.some(isOfTask))
    : machineNamed(snapshot, task.machine);
  return { machine, container: machine?.containers.find(isOfTask) };
}

export function containerWithId(
  snapshot: Snapshot | null,
  id: string,
): { machine: MachineView; container: ContainerView } | undefined {
  for (const machine of snapshot?.machines ?? []) {
    const container = machine.containers.find((row) => row.id === id);
    if (container) return { machine, container };
  }
  return undefined;
}

/** Splits a `kind:id` reference. */
export function splitRef(ref: ObjectRef): { kind: string; id: string } {
  const colon = ref.indexOf(':');
  return { kind: ref.slice(0, colon), id: ref.slice(colon + 1) };
}

/** `web.3`, or `web` on a node for a global service's task. */
export function taskName(task: Pick<TaskView, 'serviceName' | 'slot' | 'isSlotZero' | 'id' | 'machine'>): string {
  if (!task.serviceName) return task.id.slice(0, SHORT_ID_LENGTH);
  return task.slot > 0 || task.machine === null ? slotName(task) : t`${task.serviceName} on ${task.machine}`;
}

export function refName(snapshot: Snapshot | null, ref: ObjectRef): string {
  const { kind, id } = splitRef(ref);
  if (kind === 'task') {
    const task = taskWithId(snapshot, id);
    return task ? taskName(task) : id.slice(0, SHORT_ID_LENGTH);
  }
  if (kind === 'service') return serviceWithId(snapshot, id)?.name ?? id.slice(0, SHORT_ID_LENGTH);
  if (kind === 'container') return containerWithId(snapshot, id)?.container.name ?? id.slice(0, SHORT_ID_LENGTH);
  return kind === 'node' ? (nodeWithId(snapshot, id)?.machine ?? id.slice(0, SHORT_ID_LENGTH)) : id;
}

export function hostOfRef(snapshot: Snapshot, ref: ObjectRef): string | null {
  const { kind, id } = splitRef(ref);
  if (kind === 'machine') return id;
  if (kind === 'task') return taskWithId(snapshot, id)?.machine ?? null;
  if (kind === 'container') return containerWithId(snapshot, id)?.machine.name ?? null;
  if (kind === 'node') return snapshot.nodes.find((node) => node.id === id)?.machine ?? null;
  return null;
}
