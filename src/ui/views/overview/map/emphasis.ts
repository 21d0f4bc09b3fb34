/**
 * Decides what to dim while something is selected. A service keeps its tasks and their nodes opaque. A live node dims the tasks
 * elsewhere, but no nodes, timers or messages. A task or a dead node dims nothing, because the effects of a failure show on the
 * other nodes.
 */
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { machineNamed, nodeOfMachine, nodeWithId, serviceWithId, splitRef, taskWithId } from '../../../state/rows.ts';
import type { Emphasis } from './draw-node.ts';
import type { MachineMark, TaskMark } from './scene.ts';

const DIM = 0.5;

export interface Selected {
  ref: ObjectRef;
  /** The host name, if a host or its node is selected. */
  machine: string | null;
  /** That host has power and is not marked Down. */
  alive: boolean;
  service: string | null;
  task: string | null;
}

/** Resolves a selection to what the map draws: a node to its host, a container to its task. */
export function resolveSelection(snapshot: Snapshot, ref: ObjectRef | null): Selected | null {
  if (ref === null) return null;
  const { kind, id } = splitRef(ref);
  const none = { ref, machine: null, alive: false, service: null, task: null };
  if (kind === 'machine') return { ...none, machine: id, alive: isAlive(snapshot, id) };
  if (kind === 'node') {
    const machine = nodeWithId(snapshot, id)?.machine;
    return machine ? { ...none, ref: `machine:${machine}`, machine, alive: isAlive(snapshot, machine) } : none;
  }
  // An object that no longer exists dims nothing.
  if (kind === 'service') return { ...none, service: serviceWithId(snapshot, id) ? id : null };
  if (kind === 'task') return { ...none, task: taskWithId(snapshot, id) ? id : null };
  if (kind === 'container') {
    for (const machine of snapshot.machines) {
      const task = machine.containers.find((container) => container.id === id)?.taskId;
      if (task) return { ...none, ref: `task:${task}`, task };
    }
  }
  return none;
}

function isAlive(snapshot: Snapshot, name: string): boolean {
  return machineNamed(snapshot, name)?.power === true && nodeOfMachine(snapshot, name)?.state !== 'down';
}

/** Returns the opacity of each object. */
export function emphasisOf(selected: Selected | null): Emphasis & { key: string } {
  const service = selected?.service ?? null;
  const machine = selected?.alive ? selected.machine : null;
  const hasService = (mark: MachineMark): boolean =>
    mark.tasks.some((task) => task.service.serviceId === service) ||
    mark.groups.some((group) => group.service.serviceId === service);
  return {
    key: service !== null ? `service ${service}` : machine !== null ? `machine ${machine}` : '',
    machine: (mark) => (service !== null && !hasService(mark) ? DIM : 1),
    task(mark: TaskMark) {
      if (service !== null) return mark.service.serviceId === service ? 1 : DIM;
      if (machine !== null) return mark.task.machine === machine ? 1 : DIM;
      return 1;
    },
  };
}
