/** Stores the obstacle (a change to the cluster that makes the current step unsolvable) for the lesson's notice. */
import { create } from 'zustand';
import type { Drift } from '../../../course/dead-ends/drift.ts';
import type { Obstacle } from '../../../course/dead-ends/obstacle.ts';

/** What has led to restoring the cluster: the notice's button, "Show me", "Restart the step", or a lecture that goes on. */
export type RestoreReason = 'asked' | 'solution' | 'restart' | 'recording';

export interface ObstacleState {
  obstacle: Obstacle | null;
  /** The cluster has changes that the lesson did not ask for, even if the step can still be solved. */
  differs: boolean;
  /** Set from when the cluster is being restored until the learner runs a command, goes on or restarts the step. */
  restored: RestoreReason | null;
  /** The expected and the observed cluster state at the start of each opened step. It is saved with the lesson. */
  drifts: Readonly<Record<number, Drift>>;
}

export const useObstacle = create<ObstacleState>()(() => ({
  obstacle: null,
  differs: false,
  restored: null,
  drifts: {},
}));

export const showObstacle = (obstacle: Obstacle | null): void => useObstacle.setState({ obstacle });
export const setDiffers = (differs: boolean): void => useObstacle.setState({ differs });
export const setRestored = (restored: RestoreReason | null): void => useObstacle.setState({ restored });
export const forgetObstacles = (): void =>
  useObstacle.setState({ obstacle: null, differs: false, restored: null, drifts: {} });

/** Records the drift with which a step begins, and clears the notice. */
export function noteStartingDrift(index: number, drift: Drift): void {
  useObstacle.setState(({ drifts }) => ({ obstacle: null, restored: null, drifts: { ...drifts, [index]: drift } }));
}

export function resumeDrift(index: number, drift: Drift | null): void {
  useObstacle.setState({ drifts: drift ? { [index]: drift } : {} });
}
