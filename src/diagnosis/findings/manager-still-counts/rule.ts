/**
 * A manager was added while a lost one is still a member of the Raft group. The lost one counts until it is demoted, so
 * its replacement does not restore the tolerance that the swarm had.
 */
import { isAfter, latest } from '../../facts/history/event-ref.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const managerStillCounts: Rule<'manager-still-counts'> = (situation) => {
  const { absent, reach, history, quorum, hasLeader } = situation;
  if (!hasLeader || reach.group.length === reach.total) return [];
  // A host that has joined again as a manager is told by the finding about its old entry.
  const lost = absent.filter(
    ({ name, role, outage, node }) =>
      role === 'manager' &&
      outage !== null &&
      node?.manager &&
      !node.becomes &&
      reach.group.every((one) => one.name !== name),
  );
  const additions = reach.group.flatMap(({ name, nodeId }) => {
    const admitted = history.raft.admitted.get(nodeId ?? '');
    return admitted && lost.some(({ since }) => since && isAfter(admitted, since)) ? { name, admitted } : [];
  });
  const since = latest(additions.map(({ admitted }) => admitted));
  const added = additions.find(({ admitted }) => admitted === since);
  const [first] = lost;
  if (!first || !added) return [];
  const figures = { lost: lost.map(({ name }) => name), added: added.name, quorum };
  // Each addition is news of its own.
  return [
    { key: String(added.admitted.id), severity: 'note', subject: nodeSubject(first.id, first.name), since, figures },
  ];
};
