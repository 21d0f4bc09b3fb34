import { ENGINE_VERSION, INFERENCE_VERSION, PREBUILDING_VERSION } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { SavedSession } from './saved-session.ts';

/** Returns the scenario with the fields that keep the behaviour of the engine that saved it, or itself if it needs none. */
export function markedStart({ start, outcome }: Pick<SavedSession, 'start' | 'outcome'>): Start {
  const engine = outcome?.engine ?? 1;
  const marked = engine < INFERENCE_VERSION ? { ...start, noInference: true } : start;
  return engine < PREBUILDING_VERSION && start.prebuilt ? { ...marked, copiesOnlyIdle: true } : marked;
}

/** Returns true if a replay must reach the saved event hash. Any run may differ on another version of the engine. */
export function playsAsSaved({ outcome }: Pick<SavedSession, 'outcome'>): boolean {
  return outcome?.engine === ENGINE_VERSION;
}
