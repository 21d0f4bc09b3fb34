/** Counts the containers that run, whatever the managers believe. Only the findings of a lost leader or node ask. */
import { cached } from '../../lib/cached.ts';
import type { ContainerView, MachineView, Snapshot } from '../../protocol/snapshot.ts';
import { hidesHosts, type Known } from './known.ts';

/** Counts the containers of tasks, and the standalone containers on the swarm's hosts. */
export function runningContainers(snapshot: Snapshot): Known<number> {
  if (hidesHosts(snapshot)) return 'unknown';
  let count = 0;
  for (const { power, nodeId, containers } of snapshot.machines) {
    const { ofTasks, standalone } = cached(countsByList, containers, countRunning);
    if (power) count += ofTasks + (nodeId ? standalone : 0);
  }
  return count;
}

export const taskContainersOn = ({ power, containers }: MachineView): number =>
  power ? cached(countsByList, containers, countRunning).ofTasks : 0;

interface ContainerCounts {
  ofTasks: number;
  standalone: number;
}

const countsByList = new WeakMap<readonly ContainerView[], ContainerCounts>();

function countRunning(containers: readonly ContainerView[]): ContainerCounts {
  const running = containers.filter(({ state }) => state === 'running');
  const standalone = running.filter(({ taskId }) => taskId === null).length;
  return { ofTasks: running.length - standalone, standalone };
}
