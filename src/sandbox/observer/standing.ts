/**
 * Counts the tasks of each service that really serve (its `Standing`): their container runs and is not unhealthy. After
 * a failure they are fewer than the managers believe.
 */
import { assessTasks } from '../../diagnosis/assessment/assess.ts';
import { cached } from '../../lib/cached.ts';
import type { ContainerView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

export interface LiveTask {
  task: TaskView;
  machine: string;
  container: ContainerView;
}

/** A service's tasks that really serve, beside the number that it should have. */
export interface Standing {
  service: ServiceView;
  live: LiveTask[];
  /** The desired count, without the tasks that have finished for good. */
  wanted: number;
}

/** The slot, or the node of a global task. */
export const placeOf = ({ task, machine }: LiveTask): string => (task.slot > 0 ? String(task.slot) : machine);

export const taskInPlaceOf = (old: LiveTask, snapshot: Snapshot): LiveTask | undefined =>
  standingsOf(snapshot)
    .get(old.task.serviceId!)
    ?.live.find((one) => placeOf(one) === placeOf(old));

/** Caches by snapshot, because the experiments that share a copy of the cluster all ask about the same one. */
const counted = new WeakMap<Snapshot, ReadonlyMap<string, Standing>>();

/** By service id. Jobs are left out, because they are not meant to keep running. */
export function standingsOf(snapshot: Snapshot): ReadonlyMap<string, Standing> {
  return cached(counted, snapshot, () => count(snapshot));
}

function count(snapshot: Snapshot): Map<string, Standing> {
  const { services, tasks, machines } = snapshot;
  const standings = new Map<string, Standing>();
  for (const service of services)
    if (service.mode === 'replicated' || service.mode === 'global')
      standings.set(service.id, { service, live: [], wanted: service.desired });
  const assessed = assessTasks(snapshot);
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
    if (task.state === 'complete' && task.successor === null && !wasUnhealthy(task))
      finished.set(standing, (finished.get(standing) ?? 0) + 1);
    const { isConfirmed, live } = assessed.get(task.id)!;
    if (isConfirmed && live && task.machine && live.container.health !== 'unhealthy')
      standing.live.push({ task, machine: task.machine, container: live.container });
  }
  // Subtracts the finished tasks. The desired count of a global service already leaves them out.
  for (const [standing, ended] of finished)
    if (standing.service.mode === 'replicated') standing.wanted -= Math.min(ended, standing.service.left ?? 0);
  return standings;
}

/** Returns the leader's host, or else any manager that runs. */
export function managerOf({ quorum, machines }: Snapshot): string {
  return quorum?.leader ?? machines.find(({ power, role }) => power && role === 'manager')?.name ?? '';
}
