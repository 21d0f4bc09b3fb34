import { assess } from '../../../diagnosis/assessment/assess.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { machineNamed } from '../../state/rows.ts';

/** Returns the name of the working leader, which runs SwarmKit's dispatcher, or null if there is none. */
export function dispatcherOf(snapshot: Snapshot): string | null {
  const leader = machineNamed(snapshot, assess(snapshot).quorum.leader);
  return leader?.power && leader.daemon === 'running' && !snapshot.stale ? leader.name : null;
}
