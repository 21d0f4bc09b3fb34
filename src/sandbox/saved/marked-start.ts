import { ENGINE_VERSION, INFERENCE_VERSION, PREBUILDING_VERSION, STRICT_JOINS_VERSION } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { RecordedInput } from '../simulation/recording.ts';
import type { SavedSession } from './saved-session.ts';

/** Returns the scenario with the fields that keep the behaviour of the engine that saved it, or itself if it needs none. */
export function markedStart({ start, outcome, inputs, branches = [] }: SavedSession): Start {
  const engine = outcome?.engine ?? 1;
  let marked = engine < INFERENCE_VERSION ? { ...start, noInference: true } : start;
  if (engine < STRICT_JOINS_VERSION && [{ inputs }, ...branches].some((run) => run.inputs.some(affectsJoins)))
    marked = { ...marked, lenientJoins: true };
  return engine < PREBUILDING_VERSION && start.prebuilt ? { ...marked, copiesOnlyIdle: true } : marked;
}

function affectsJoins(input: RecordedInput): boolean {
  return input.kind === 'request' && /\/(swarm\/join|networks\/create)$/.test(input.request.path);
}

/** Returns true if a replay must reach the saved event hash. Any run may differ on another version of the engine. */
export function playsAsSaved({ outcome }: Pick<SavedSession, 'outcome'>): boolean {
  return outcome?.engine === ENGINE_VERSION;
}
