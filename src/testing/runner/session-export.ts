/**
 * Exports a run's inputs up to its violation as a session that the page opens: as a file or, if it is short enough, as
 * a `#s=` link.
 */

import { createCluster } from '../../images/clusters.ts';
import { ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { positionOf, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import { Replayer } from '../../sandbox/simulation/recording.ts';
import { ENGINE_ASSERTION, type SimulationResult } from '../simulation/simulation.ts';

/** Chat and mail programs truncate longer URLs. */
const LONGEST_LINK = 16_000;

/** Returns the session up to the violation or, if an engine assertion failed, up to the last input. */
export function sessionOf({ violation, start, inputs, end, lastInput }: SimulationResult): SavedSession {
  const place = violation?.invariant === ENGINE_ASSERTION ? lastInput : end;
  const outcome = { engine: ENGINE_VERSION, decisions: {}, rejected: [] };
  return { swarmscope: 2, start, inputs: [...inputs], ...place, outcome };
}

/** Returns the URL fragment for a session, or null if it is too long. */
export async function linkOf(session: SavedSession): Promise<string | null> {
  const link = await encodeLink(session);
  return link.length <= LONGEST_LINK ? `#s=${link}` : null;
}

/**
 * Returns true if the page replays the session to the same state. It does not if the profile changed something that is
 * not an input, such as entry batching.
 */
export function canBeOpened(session: SavedSession): boolean {
  const world = createCluster(session.start);
  new Replayer(world, session.inputs).playToPosition(positionOf(session));
  return world.eventHash === session.hash;
}
