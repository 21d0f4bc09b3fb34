import {
  ENGINE_VERSION,
  FAILING_JOINS_VERSION,
  INFERENCE_VERSION,
  LASTING_CONNECTIONS_VERSION,
  OWN_PAGES_VERSION,
  PREBUILDING_VERSION,
  STRICT_JOINS_VERSION,
} from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { SavedSession } from './saved-session.ts';

/** Returns a session's scenario with the flags that keep the behaviour of the engine version that saved it. */
export function withLegacyFlags({ start, outcome, inputs, branches = [] }: SavedSession): Start {
  const engine = outcome?.engine ?? 1;
  let scenario = engine < INFERENCE_VERSION ? { ...start, noInference: true } : start;
  const hasRequestTo = (path: RegExp): boolean =>
    [{ inputs }, ...branches].some((run) =>
      run.inputs.some((input) => input.kind === 'request' && path.test(input.request.path)),
    );
  if (engine < STRICT_JOINS_VERSION && hasRequestTo(/\/(swarm\/join|networks\/create)$/))
    scenario = { ...scenario, lenientJoins: true };
  if (engine < OWN_PAGES_VERSION && hasRequestTo(/\/(build|commit|images\/load)$/))
    scenario = { ...scenario, noOwnPages: true };
  if (engine < FAILING_JOINS_VERSION && hasRequestTo(/\/swarm\/join$/)) scenario = { ...scenario, endlessJoins: true };
  const hasChanges = [{ inputs }, ...branches].some((run) =>
    run.inputs.some((input) => input.kind === 'fault' || (input.kind === 'request' && input.request.method !== 'GET')),
  );
  if (engine < LASTING_CONNECTIONS_VERSION && hasChanges) scenario = { ...scenario, briefConnections: true };
  return engine < PREBUILDING_VERSION && start.prebuilt ? { ...scenario, copiesOnlyIdle: true } : scenario;
}

/** Returns true if a replay must reach the saved event hash. Any run may differ on another version of the engine. */
export function isSameEngine({ outcome }: Pick<SavedSession, 'outcome'>): boolean {
  return outcome?.engine === ENGINE_VERSION;
}
