/** Estimates how many requests a second a service can answer, on its present nodes or on a planned placement. */
import type { Micros } from '../../../protocol/events.ts';
import type { TaskLoad } from '../../../protocol/task-load.ts';
import { SECOND } from '../history/event-ref.ts';
import { sum } from './steady-rate.ts';

/** A node's cores, the number of the service's tasks on it, and the load of its other containers. */
export interface Site {
  name: string;
  cores: number;
  tasks: number;
  /** The cores that each other container wants, in ascending order. */
  rivals: readonly number[];
}

/** The CPU needs of one request. `cost` is its CPU time. */
export interface Job {
  cost: Micros;
  /** The cores that one task may use. */
  most: number;
  /** For a worker: the seconds for which it waits for other services after each item. Otherwise null. */
  pause: number | null;
}

export const mostCores = ({ limit }: TaskLoad): number => Math.min(1, limit || 1);

export function siteOf(name: string, cores: number, tasks: number, others: readonly TaskLoad[]): Site {
  const wanted = (load: TaskLoad): number =>
    Math.min(mostCores(load), load.behind?.until === null ? 1 : (load.arriving * load.cost) / SECOND);
  const rivals = others.filter(({ machine }) => machine === name).map(wanted);
  return { name, cores, tasks, rivals: rivals.sort((a, b) => a - b) };
}

/** Returns the cores per task. Unlike `TaskLoad.capacity`, it assumes that all of the service's tasks are busy. */
export const coresEach = ({ cores, tasks, rivals }: Site): number =>
  rivals.reduce((left, wanted, at) => left - Math.min(wanted, left / (rivals.length - at + tasks)), cores) / tasks;

export const rateEach = (site: Site, { cost, most, pause }: Job): number =>
  1 / (cost / SECOND / Math.min(most, coresEach(site)) + (pause ?? 0));

export const tasksOn = (sites: readonly Site[]): number => sum(sites.map(({ tasks }) => tasks));

/** Returns the highest rate at which no queue grows. A load balancer gives the slowest task as much as any other. */
export function sustainedRate(sites: readonly Site[], job: Job): number {
  const used = sites.filter(({ tasks }) => tasks > 0);
  return job.pause === null
    ? tasksOn(used) * Math.min(...used.map((site) => rateEach(site, job)))
    : sum(used.map((site) => site.tasks * rateEach(site, job)));
}
