/** The user holds the Raft messages. It is the only finding meanwhile, because the others expect Raft to move by itself. */
import { CLUSTER, type Rule } from '../rule.ts';

export const raftHeld: Rule<'raft-held'> = {
  needs: 'simulator',
  find: ({ snapshot, history: { raft } }) =>
    snapshot.raftHold
      ? [{ severity: 'progress', subject: CLUSTER, since: raft.held, causes: [raft.held], figures: {} }]
      : [],
};
