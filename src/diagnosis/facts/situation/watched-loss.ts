/** Describes Down nodes of a watched (real) swarm, whose API cannot distinguish a dead host from a cut-off one. */
import type { WatchedLoss } from '../../../protocol/finding.ts';
import { SECOND } from '../history/event-ref.ts';
import type { Situation } from './situation.ts';

/** A lost leader is marked Down well within this time of its successor's election. */
const DOWN_WITHIN = 120 * SECOND;

/** Says whether tasks may still run on these nodes, and who leads now if one of them was the leader. */
export function watchedLoss(nodeIds: readonly string[], situation: Situation): WatchedLoss {
  if (!situation.isWatched) return {};
  const { raft, nodes } = situation.history;
  const { succession } = raft;
  const down = succession && nodeIds.includes(succession.predecessor) && nodes.nodes.get(succession.predecessor)?.down;
  const mayStillRun = nodeIds.some((id) => situation.tasks.on(id).some(({ state }) => state === 'running'));
  return {
    ...(mayStillRun && { mayStillRun }),
    ...(down && down.at - succession.at < DOWN_WITHIN && { newLeader: succession.leader }),
  };
}
