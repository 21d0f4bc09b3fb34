/** Says whether one task really runs. The managers' record lags, so the container on its host decides. */
import type { ContainerView, NodeView, TaskView } from '../../protocol/snapshot.ts';
import type { NodeAssessment } from './nodes.ts';

/**
 * - `running`: its container executes and has passed its first health check, even if the managers have not heard so.
 * - `old`: the same, but the managers have given it up and cannot stop it, as behind a partition.
 * - `paused` and `dead`: the managers count it as running, but its container is paused, or has ended.
 * - `none`: it neither runs nor is believed to. It is starting, is being stopped or has ended.
 */
export type ActualState = 'running' | 'old' | 'paused' | 'dead' | 'none';

/** A task's container whose first run goes on, with its host. */
export interface LiveContainer {
  container: ContainerView;
  host: string;
}

/** Returns true if its processes exist, even if paused. One that was started again by hand is not its task's any more. */
export const isAlive = ({ state, isRerun }: ContainerView): boolean =>
  !isRerun && (state === 'running' || state === 'paused');

/** Returns true if the container executes, and has passed its first health check. */
export function isUp(container: ContainerView, task: TaskView | undefined): boolean {
  const { state, health } = container;
  const hasNeverPassed = health === 'starting' || (health === 'unhealthy' && task?.state === 'starting');
  return isAlive(container) && state === 'running' && !hasNeverPassed;
}

export const isStopping = ({ desiredState }: TaskView): boolean =>
  desiredState === 'shutdown' || desiredState === 'remove';

export const isReliedOn = ({ state, desiredState }: TaskView): boolean =>
  state === 'running' && desiredState === 'running';

/** `task` is absent for a container that has outlived its record, or is newer than the store that is shown. */
export function actualState(
  task: TaskView | undefined,
  node: NodeView | undefined,
  container: ContainerView | undefined,
  host: NodeAssessment | undefined,
): ActualState {
  if (!container || !isUp(container, task)) {
    const isCounted = task?.state === 'running' && !isStopping(task) && node !== undefined && node.state !== 'down';
    if (!isCounted) return 'none';
    if (!container) return 'dead';
    return container.state === 'paused' ? 'paused' : 'none';
  }
  // The managers still wait for the task of a job on a node that is Down.
  if (task && !isStopping(task)) return node?.state === 'down' && task.desiredState !== 'complete' ? 'old' : 'running';
  const isGivenUp = (host?.believed ?? 'down') === 'down';
  // An unwanted task no longer counts, unless its host cannot know.
  if (container.stopping || (!isGivenUp && host?.hasContact)) return 'none';
  return task || isGivenUp ? 'old' : 'running';
}
