/** Turns a cluster's history into the parts of format 2 that a replay needs. */

import type { Start } from '../../protocol/start.ts';
import type { TimeTravel } from '../history/time-travel.ts';
import type { RecordedInput } from '../simulation/recording.ts';
import { formedWithOf } from '../simulation/world.ts';
import { outcomeOf } from './outcome.ts';
import type { SavedBranch, SavedSession } from './saved-session.ts';

/** Saves the position that is shown. The caller adds what does not depend on the replay: view, bookmarks and files. */
export function saveSession(start: Start, travel: TimeTravel): SavedSession {
  const { shown, position, branch } = travel;
  const { at, executed } = position;
  const inputs = branch.recording.inputs.slice(0, position.inputs);
  const outcome = outcomeOf(shown, inputs);
  return {
    swarmscope: 2,
    start,
    ...formedWithOf(shown),
    inputs,
    at,
    executed,
    hash: shown.eventHash,
    outcome,
    ...saveBranches(travel, inputs),
  };
}

/** All branches, if there are several. `inputs`: the session's own, which the branches do not repeat. */
export function saveBranches(
  travel: TimeTravel,
  inputs: readonly RecordedInput[],
  describe = outcomeOf,
): Pick<SavedSession, 'branches' | 'branch'> {
  if (travel.branches.length === 1) return {};
  const branches = travel.branches.map(({ id, from, world, recording }): SavedBranch => {
    const own = recording.inputs;
    let shared = 0;
    while (shared < own.length && own[shared] === inputs[shared]) shared++;
    return {
      id,
      from: from && { branch: from.branch, at: from.at, executed: from.executed, inputs: from.inputs },
      shared,
      inputs: own.slice(shared),
      at: world.now,
      executed: world.executed,
      hash: world.eventHash,
      outcome: describe(world, own),
    };
  });
  return { branches, branch: travel.branch.id };
}

/** The branches of a session, each with all its inputs. A session without `branches` has one. */
export function branchesOf(session: SavedSession): SavedBranch[] {
  const { inputs, at, executed, hash, outcome, branches } = session;
  if (!branches) return [{ id: 1, from: null, shared: 0, inputs, at, executed, hash, ...(outcome && { outcome }) }];
  return branches.map((one) => ({ ...one, shared: 0, inputs: [...inputs.slice(0, one.shared), ...one.inputs] }));
}
