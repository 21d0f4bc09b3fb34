import { workingQuorum } from '../../../diagnosis/facts/working-quorum.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { machineNamed } from '../../state/rows.ts';

/** Returns the host whose dispatcher works, if there is one. */
export function dispatcherOf(snapshot: Snapshot): string | null {
  const leader = machineNamed(snapshot, workingQuorum(snapshot)?.leader ?? null);
  return leader?.power && leader.daemon === 'running' && !snapshot.stale ? leader.name : null;
}
