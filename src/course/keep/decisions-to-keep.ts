/** Picks the decisions of a run that a lecture's `recording` holds. */
import { type Decisions, LEADER, PLACEMENT } from '../../protocol/replay.ts';
import type { World } from '../../sandbox/simulation/world.ts';

/** The tasks of the `unsteady` services are left out, because each of their failures would lengthen the link. */
export function decisionsToKeep(world: World, moves: readonly string[], unsteady: readonly string[]): Decisions {
  const { [LEADER]: wins = {}, [PLACEMENT]: placement = {} } = world.decisions();
  const slots = Object.entries(placement).filter(([slot]) => !unsteady.includes(slot.replace(/\.\d+$/, '')));
  // Three digits are more likely a port than the beginning of an id.
  const words = new Set(moves.flatMap((move) => move.match(/\b(?!\d{3}\b)[0-9a-z]{3,}\b/g) ?? []));
  return { ...world.decisionsBehind([...words]), [LEADER]: wins, [PLACEMENT]: Object.fromEntries(slots) };
}
