/**
 * Says whether a task really runs. The managers' record lags, so the container on its host decides. There are three degrees:
 *
 * - `isAlive`: its processes exist, even if they are paused. A task without that is lost.
 * - `isUp`: it also executes, and has passed its first health check. The page counts these, even before the managers hear of them.
 * - `confirmedTasks`: the managers also know of it and want it. `waitFor('converged')` and the failure test count these.
 */
import type { ContainerView, Snapshot, TaskView } from './snapshot.ts';

/** A container that was started again by hand is not its task's any more. */
export const isAlive = ({ state, isRerun }: ContainerView): boolean =>
  !isRerun && (state === 'running' || state === 'paused');

export function isUp(container: ContainerView, task: TaskView | undefined): boolean {
  const { state, health } = container;
  const hasNeverPassed = health === 'starting' || (health === 'unhealthy' && task?.state === 'starting');
  return isAlive(container) && state === 'running' && !hasNeverPassed;
}

export const isReliedOn = ({ state, desiredState }: TaskView): boolean =>
  state === 'running' && desiredState === 'running';

/** Returns the containers that are alive, by the id of their task. */
export function liveContainers({ machines }: Pick<Snapshot, 'machines'>): Map<string, ContainerView> {
  const live = new Map<string, ContainerView>();
  for (const { power, containers } of machines)
    for (const container of power ? containers : [])
      if (container.taskId !== null && isAlive(container)) live.set(container.taskId, container);
  return live;
}

/** Previews pass `isAlive`, because they report a pause separately. */
export function confirmedTasks(
  snapshot: Pick<Snapshot, 'machines' | 'tasks'>,
  degree: typeof isUp = isUp,
): Map<TaskView, ContainerView> {
  const live = liveContainers(snapshot);
  const confirmed = new Map<TaskView, ContainerView>();
  for (const task of snapshot.tasks) {
    const container = live.get(task.id);
    if (container && isReliedOn(task) && degree(container, task)) confirmed.set(task, container);
  }
  return confirmed;
}

/** Counts `confirmedTasks` by the id of their service. */
export function confirmedCounts(snapshot: Snapshot, degree: typeof isUp = isUp): Map<string | null, number> {
  const counts = new Map<string | null, number>();
  for (const { serviceId } of confirmedTasks(snapshot, degree).keys())
    counts.set(serviceId, (counts.get(serviceId) ?? 0) + 1);
  return counts;
}
