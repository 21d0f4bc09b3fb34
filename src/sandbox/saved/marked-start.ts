import {
  ENGINE_VERSION,
  FLAG_COMMAND_VERSION,
  INFERENCE_VERSION,
  PREBUILDING_VERSION,
  SAME_HASHES_VERSION,
} from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { SavedSession } from './saved-session.ts';

/** Returns the scenario with the fields that keep the behaviour of the engine that saved it, or itself if it needs none. */
export function markedStart({ start, outcome }: Pick<SavedSession, 'start' | 'outcome'>): Start {
  const engine = outcome?.engine ?? 1;
  const marked = engine < INFERENCE_VERSION ? { ...start, noInference: true } : start;
  return engine < PREBUILDING_VERSION && start.prebuilt ? { ...marked, copiesOnlyIdle: true } : marked;
}

/** A flag as a command, or a mount whose target ends in a slash. */
const CORRECTED = /"(Args|Cmd)":\["-|"Target":"[^"]+\/"|"Binds":\[[^\]]*\/[":]/i;

/** Returns true if this engine plays the saved scenario exactly as the one that saved it, without any mark. */
export function playsAsSaved(saved: Pick<SavedSession, 'start' | 'inputs' | 'outcome'>): boolean {
  const engine = saved.outcome?.engine ?? 1;
  if (engine < FLAG_COMMAND_VERSION && CORRECTED.test(JSON.stringify([saved.start, saved.inputs]))) return false;
  return engine >= SAME_HASHES_VERSION && engine <= ENGINE_VERSION && markedStart(saved) === saved.start;
}
