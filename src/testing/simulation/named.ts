/** What scenes share: services and their tasks by name, as they were decided, and changes of a node that are seen through. */
import type { Node, Service, Task } from '../../engine/store/objects.ts';
import type { Run } from '../simulation.ts';
import type { NodeChange } from './commands.ts';

const RUNNING = 512;
const COMPLETE = 576;
/** Until a write is decided. */
const MOMENT = 100_000;

export function serviceNamed({ history }: Run, name: string): Service | undefined {
  return [...history.tables.service.values()].find(({ spec }) => spec.annotations.name === name);
}

/** None where there is no such service. */
export function tasksOf(run: Run, name: string): Task[] {
  const service = serviceNamed(run, name);
  return service ? [...run.history.tasksOfService(service.id)] : [];
}

/** It runs and is meant to, as a service's or as a job's. */
export function isRunning({ status, desiredState }: Task): boolean {
  return status.state === RUNNING && (desiredState === RUNNING || desiredState === COMPLETE);
}

/** Refused if the node has changed since it was read: then it is asked again. */
export function changeNode(run: Run, { id }: Node, change: Omit<NodeChange, 'role'>): void {
  const isDone = (): boolean => {
    const { availability, annotations } = run.history.tables.node.get(id)!.spec;
    const hasLabels = Object.entries(change.labels ?? {}).every(([key, value]) => annotations.labels[key] === value);
    return hasLabels && availability === (change.availability ?? availability);
  };
  for (let asked = 0; asked < 5 && !isDone(); asked++) {
    run.onManager({ op: 'node update', node: id, change });
    run.advance(run.cluster.now + MOMENT);
  }
}
