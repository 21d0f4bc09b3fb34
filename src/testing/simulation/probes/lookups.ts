/** Shared by the probes: lookups in the committed history, node updates with retries, and small test services. */
import type { Machine } from '../../../engine/machine.ts';
import type { Container } from '../../../engine/runtime/container.ts';
import type { Node, Service, Task } from '../../../engine/store/objects.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import type { NodeChange } from '../commands.ts';
import type { RunContext } from '../run-context.ts';

const SECOND = 1_000_000;
const RUNNING = 512;
const COMPLETE = 576;
/** Long enough for a write to commit. */
const COMMIT_TIME = 100_000;

export function serviceNamed({ history }: RunContext, name: string): Service | undefined {
  return [...history.tables.service.values()].find(({ spec }) => spec.annotations.name === name);
}

/** Returns a service's tasks, or none if the service does not exist. */
export function tasksOf(run: RunContext, name: string): Task[] {
  const service = serviceNamed(run, name);
  return service ? [...run.history.tasksOfService(service.id)] : [];
}

/** Returns true if a service's or job's task is running and should be. */
export function isRunning({ status, desiredState }: Task): boolean {
  return status.state === RUNNING && (desiredState === RUNNING || desiredState === COMPLETE);
}

/** Updates a node, and retries if it has changed since it was read. */
export function changeNode(run: RunContext, { id }: Node, change: Omit<NodeChange, 'role'>): void {
  const isDone = (): boolean => {
    const { availability, annotations } = run.history.tables.node.get(id)!.spec;
    const hasLabels = Object.entries(change.labels ?? {}).every(([key, value]) => annotations.labels[key] === value);
    return hasLabels && availability === (change.availability ?? availability);
  };
  for (let asked = 0; asked < 5 && !isDone(); asked++) {
    run.onManager({ op: 'node update', node: id, change });
    run.advance(run.cluster.now + COMMIT_TIME);
  }
}

export function where(...Constraints: string[]): object {
  return { Placement: { Constraints } };
}

/** Creates a service with one replica, which is not restarted unless `task` says so. */
export function create(
  run: RunContext,
  Name: string,
  ContainerSpec: object,
  task: object = {},
  more: object = {},
): void {
  const TaskTemplate = { ContainerSpec, RestartPolicy: { Condition: 'none' }, ...task };
  const spec = { Name, TaskTemplate, Mode: { Replicated: { Replicas: 1 } }, ...more };
  run.onManager({ op: 'service create', wish: { spec } });
}

/** Returns the machine of a worker that accepts tasks. */
export function workerOf({ cluster, history }: RunContext): Machine | undefined {
  const workers = eligible(history).filter(({ role }) => role === 'worker');
  return cluster.machines.find((machine) => workers.some(({ id }) => id === nodeIdOf(machine)));
}

/** Returns a machine's node id, or an empty string if it is not in a swarm. */
export function nodeIdOf({ swarm }: Machine): string {
  return swarm.state.identity?.nodeId ?? '';
}

export function pass(run: RunContext, seconds: number): void {
  run.advance(run.cluster.now + seconds * SECOND);
}

export function machineOf({ cluster }: RunContext, nodeId: string): Machine {
  return cluster.machines.find((machine) => nodeIdOf(machine) === nodeId)!;
}

/** Finds a task's container on any machine. */
export function containerOf({ cluster }: RunContext, task: string | undefined): Container | undefined {
  const containers = cluster.machines.flatMap(({ runtime }) => [...runtime.state.containers.values()]);
  return containers.find(({ taskId }) => taskId === task);
}

/** Power-cycles the leader as soon as `isTime` is true, then waits until the swarm has had a leader for a while. */
export function restartLeaderWhen(run: RunContext, isTime: () => boolean): void {
  run.advance(run.cluster.now + SECOND, isTime);
  const leader = run.leader();
  if (leader) for (const kind of ['power-off', 'power-on'] as const) run.driver.fault({ kind, machine: leader.name });
  run.advance(run.cluster.now + 120 * SECOND, () => run.leader() !== undefined);
  pass(run, 10);
}
