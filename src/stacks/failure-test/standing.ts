/** Counts the tasks that really serve, which after a failure are fewer than the managers believe. */
import { confirmedTasks } from '../../protocol/really-running.ts';
import type { ContainerView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

export interface LiveTask {
  task: TaskView;
  machine: string;
  container: ContainerView;
}

export interface Standing {
  service: ServiceView;
  live: LiveTask[];
  /** The desired count, without the tasks that have finished for good. */
  wanted: number;
}

/** By service id. Jobs are left out, because they are not meant to keep running. */
export function standingsOf({ services, tasks, machines }: Snapshot, isLenient = false): Map<string, Standing> {
  const standings = new Map<string, Standing>();
  for (const service of services)
    if (service.mode === 'replicated' || service.mode === 'global')
      standings.set(service.id, { service, live: [], wanted: service.desired });
  const confirmed = confirmedTasks({ machines, tasks });
  const finished = new Map<Standing, number>();
  // A server that Swarm stops as unhealthy may exit with 0 too.
  const wasUnhealthy = ({ id }: TaskView): boolean =>
    machines.some(({ containers }) =>
      containers.some(
        ({ taskId, health, probes }) => taskId === id && health === 'unhealthy' && probes?.at(-1) === 'failed',
      ),
    );
  for (const task of tasks) {
    const standing = standings.get(task.serviceId ?? '');
    if (!standing) continue;
    if (task.state === 'complete' && task.successor === null && (isLenient || !wasUnhealthy(task)))
      finished.set(standing, (finished.get(standing) ?? 0) + 1);
    const container = confirmed.get(task);
    if (container && task.machine && container.health !== 'unhealthy')
      standing.live.push({ task, machine: task.machine, container });
  }
  // The desired count of a global service already leaves them out.
  for (const [standing, count] of finished)
    if (standing.service.mode === 'replicated') standing.wanted -= Math.min(count, standing.service.left ?? 0);
  return standings;
}

/** Returns the leader's host, or else any manager that runs. */
export function managerOf({ quorum, machines }: Snapshot): string {
  return quorum?.leader ?? machines.find(({ power, role }) => power && role === 'manager')?.name ?? '';
}
