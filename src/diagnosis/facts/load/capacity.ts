/** Estimates how many requests a second a service can answer, on its present nodes or on a planned placement. */
import type { Micros } from '../../../protocol/events.ts';
import type { TaskLoad } from '../../../protocol/task-load.ts';
import { SECOND } from '../history/event-ref.ts';
import { sum } from './steady-rate.ts';

/** A node's cores, the number of the service's tasks on it, and the load of its other containers. */
export interface NodeCapacity {
  name: string;
  cores: number;
  tasks: number;
  /** The cores that each other container wants, in ascending order. */
  otherDemands: readonly number[];
}

/** The CPU needs of one request. `cost` is its CPU time. */
export interface WorkProfile {
  cost: Micros;
  /** The cores that one task may use. */
  most: number;
  /** For a queue's worker: the seconds for which it waits for other services after each item. Otherwise null. */
  pause: number | null;
}

/** The cores that a task can use: its CPU limit (0 means none), and never more than one. */
export const maxCores = ({ limit }: TaskLoad): number => Math.min(1, limit || 1);

export function nodeCapacityOf(name: string, cores: number, tasks: number, others: readonly TaskLoad[]): NodeCapacity {
  // A container whose backlog has not ended wants all that it may use, and any other what its requests cost.
  const wanted = (load: TaskLoad): number =>
    Math.min(maxCores(load), load.behind?.until === null ? 1 : (load.arriving * load.cost) / SECOND);
  const otherDemands = others.filter(({ machine }) => machine === name).map(wanted);
  return { name, cores, tasks, otherDemands: otherDemands.sort((a, b) => a - b) };
}

/**
 * Returns the cores per task. Unlike `TaskLoad.capacity`, it assumes that all of the service's tasks are busy. Each
 * other container takes what it wants, up to an equal share, and the service's tasks divide the rest.
 */
export const coresPerTask = ({ cores, tasks, otherDemands }: NodeCapacity): number =>
  otherDemands.reduce((left, wanted, at) => left - Math.min(wanted, left / (otherDemands.length - at + tasks)), cores) /
  tasks;

/** The requests a second that one task on this node can answer. */
export const ratePerTask = (node: NodeCapacity, { cost, most, pause }: WorkProfile): number =>
  1 / (cost / SECOND / Math.min(most, coresPerTask(node)) + (pause ?? 0));

export const totalTasks = (nodes: readonly NodeCapacity[]): number => sum(nodes.map(({ tasks }) => tasks));

/** Returns the highest rate at which no queue grows. A load balancer gives the slowest task as much as any other. */
export function sustainedRate(nodes: readonly NodeCapacity[], work: WorkProfile): number {
  const used = nodes.filter(({ tasks }) => tasks > 0);
  return work.pause === null
    ? totalTasks(used) * Math.min(...used.map((node) => ratePerTask(node, work)))
    : sum(used.map((node) => node.tasks * ratePerTask(node, work)));
}
