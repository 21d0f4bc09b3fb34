/** Detects a request whose path is no longer possible. The view shows the present, so it leaves such a path out. */
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { machineNamed } from '../../state/rows.ts';
import { cutPeers } from '../shared/cut-off.ts';

/** Returns true if the request got through a node or a link that has failed since. */
export function hasPathFailedSince(snapshot: Snapshot, { flow, drop, delivery, entry, task }: Route): boolean {
  if (drop || !delivery || !entry || !task?.machine) return false;
  const needsCable = flow.origin.kind === 'outside' || entry !== task.machine;
  const hasFailed = (name: string): boolean => {
    const machine = machineNamed(snapshot, name);
    return !machine?.power || (needsCable && !machine.cable);
  };
  return hasFailed(entry) || hasFailed(task.machine) || cutPeers(snapshot.links, entry).has(task.machine);
}
