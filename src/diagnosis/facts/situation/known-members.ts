/** Finds a manager that blocks every election, because its list of Raft members has missed a change. */

import type { FindingFigures } from '../../../protocol/finding.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import type { Quorum } from '../../assessment/quorum.ts';

/** Returns true if the first manager heeds the second's vote requests: it lists it as a member, or has no list yet. */
export const listsAsMember = ({ raft }: MachineView, { name }: MachineView): boolean =>
  raft !== null && (raft.members.length === 0 || raft.members.includes(name));

/** Returns a manager that does not know some others, if no candidate is known to a majority of its own members. */
export function blockingOutdatedManager({ group }: Quorum): FindingFigures['no-leader']['outdated'] {
  const canWin = (candidate: MachineView): boolean =>
    2 * group.filter((voter) => listsAsMember(voter, candidate) && listsAsMember(candidate, voter)).length >
    (candidate.raft?.members.length ?? 0);
  if (group.some(({ raft }) => !raft) || group.some(canWin)) return undefined;
  const [first] = group
    .map((manager) => ({
      node: manager.name,
      unknown: group.filter((peer) => !listsAsMember(manager, peer)).map(({ name }) => name),
    }))
    .filter(({ node, unknown }) => unknown.length > 0 && !unknown.includes(node));
  return first;
}
