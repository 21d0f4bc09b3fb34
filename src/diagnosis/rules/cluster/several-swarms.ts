/** Managers lead swarms that have no member in common, as after `docker swarm init` on two hosts. A snapshot shows only one of them. */
import { latest } from '../../history/event-ref.ts';
import { CLUSTER, type Rule } from '../rule.ts';

export const severalSwarms: Rule<'several-swarms'> = {
  needs: 'simulator',
  find({ snapshot, history }) {
    const leading = snapshot.machines.filter(({ isLeader, raft }) => isLeader && raft);
    const leaders = leading
      .filter(
        ({ raft }, at) =>
          !leading.slice(0, at).some((other) => other.raft?.memberIds.some((id) => raft?.memberIds.includes(id))),
      )
      .map(({ name }) => name);
    if (leaders.length < 2) return [];
    const since = latest(leaders.map((name) => history.raft.leaderships.findLast(({ leader }) => leader === name)));
    return [{ severity: 'problem', subject: CLUSTER, since, figures: { leaders } }];
  },
};
