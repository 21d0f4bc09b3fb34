/** The caption's text while Raft messages are held, which means that they wait for the user to deliver them. */
import { plural, t } from '@lingui/core/macro';
import { type CaptionText, captionLines } from '../../../diagnosis/words/wording.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';

export const pendingCount = ({ messages }: Snapshot): number => messages.filter(({ isPending }) => isPending).length;

/** `canMove` is true if the user has the buttons that deliver and drop messages. */
export function describeHold(snapshot: Snapshot, canMove: boolean, isPlaying: boolean): CaptionText {
  return canMove
    ? captionLines(t`You are the network.`, nextMoveText(pendingCount(snapshot), snapshot.machines, isPlaying))
    : captionLines(t`Raft messages are held.`, t`No change is committed until they are delivered.`);
}

function nextMoveText(count: number, machines: readonly MachineView[], isPlaying: boolean): string {
  if (isPlaying) return t`The clock runs for the rest of the swarm, but the Raft timers stand still.`;
  if (count > 0)
    return plural(count, {
      one: '# message waits. Open it to deliver or drop it.',
      other: '# messages wait. Open one to deliver or drop it.',
    });
  const managers = machines.flatMap(({ raft }) => raft ?? []);
  const leader = managers.find(({ role }) => role === 'leader');
  if (managers.length === 0) return t`No message waits. Start a manager.`;
  if (leader?.members.length === 1) return t`A single manager needs no messages.`;
  // A follower ignores candidates until its timer (`heldAt`) has passed the shortest election timeout.
  const waitsForOldLeader = managers.some(
    (raft) => raft.role === 'follower' && raft.leader && raft.heldAt! < raft.electionTimeoutBase,
  );
  if (!leader && waitsForOldLeader)
    return t`Followers still wait for the old leader. Advance the timers, and then time one out.`;
  if (!leader) return t`No message waits. Time out a manager.`;
  return managers.some(({ term, commitIndex }) => term !== leader.term || commitIndex < leader.lastIndex)
    ? t`No message waits. Advance the timers, and a leader sends heartbeats.`
    : t`No message waits. Time out a manager, or write an entry.`;
}
