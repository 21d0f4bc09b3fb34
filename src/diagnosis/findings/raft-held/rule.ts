/**
 * You are holding the Raft messages, which suspends other findings and stories. This rule reports it. Those expect Raft
 * to move by itself. A problem that began before the release gets its findings afterwards, but no story.
 */
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

export const raftHeld: Rule<'raft-held'> = ({ snapshot, history: { raft } }) =>
  snapshot.raftHold
    ? [{ severity: 'progress', subject: CLUSTER_SUBJECT, since: raft.held, causes: [raft.held], figures: {} }]
    : [];
