/**
 * A scene is a lesson that a teacher plays to a class. Its cluster has a seed and its actions happen at fixed virtual times, so
 * every run is the same and can be rehearsed. The text of a step is its speaker note.
 */
import { type Lesson, type Step, solutionOf } from '../format/lesson.ts';
import { type Move, parseMove } from '../format/move.ts';
import type { Recording } from '../format/recording.ts';

export interface Scene extends Lesson {
  /** Time also passes while a command runs, as it does in a lesson. */
  awaitsCommands?: boolean;
  /** A lecture is played from this. It also has the steps that a shortened scene leaves out. */
  recording?: Recording;
}

/** The scenes that come with Swarmscope. Shift and a digit open the first nine, so new ones go to the end. */
export const SCENE_IDS = [
  'leader-dies',
  'split-vote',
  'leader-isolated',
  'dies-mid-commit',
  'far-behind',
  'quorum-lost',
  'scale-up',
  'worker-dies',
  'rolling-update',
  'routing-mesh',
  'service-discovery',
  'failing-health-check',
  'rush-hour',
] as const;

/** This is long enough for Swarm to replace the tasks of a failed node. */
const DEFAULT_WAIT: Move = { kind: 'wait', seconds: 30 };

/** Returns what a step plays. Time passes only in a wait, so actions that do not end with one get the default. */
export function sceneMoves(step: Step): Move[] {
  const moves = [...(step.run ?? []).map(parseMove), ...solutionOf(step)];
  return moves.length === 0 || moves.at(-1)!.kind === 'wait' ? moves : [...moves, DEFAULT_WAIT];
}

/** Returns the view and the Raft panel of a step. Both last until a later step chooses others. */
export function sceneView(
  { view, steps }: Scene,
  index: number,
): { view: NonNullable<Scene['view']>; raftPanel: 'log' | 'messages' } {
  const soFar = steps.slice(0, index + 1);
  const panels = soFar.flatMap((step) => step.panels ?? []);
  return {
    view: soFar.findLast((step) => step.view)?.view ?? view ?? 'cluster',
    raftPanel: panels.findLast((panel) => panel === 'log' || panel === 'messages') ?? 'messages',
  };
}
