/** The user-facing text for the finding that a host's join has timed out. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { leaveSwarm } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { addressName } from '../../words/names.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'join-pending'> = ({ subject: { name: node }, figures }, cause) => {
  const { isManager, isAlone } = figures;
  const address = shortList(figures.remotes.map((remote, index) => addressName(remote, figures.owners?.[index])));
  const check = isManager
    ? t`Check its \`--advertise-addr\`, and that a leader reaches port 2377 there.`
    : t`Check that the address is a manager’s, that ${node} reaches it, and that the swarm has a leader.`;
  return {
    symptom: t`${node} has not finished joining a swarm.`,
    cause: isAlone
      ? t`No other host is a manager, so there is no swarm to join.`
      : isManager
        ? t`It has a manager’s certificate, but is not in the Raft group.`
        : t`It has no certificate yet, and keeps trying ${address}.`,
    command: 'docker info',
    host: node,
    remedy: isAlone ? leaveSwarm(node, isManager) : !cause && [check, leaveSwarm(node, isManager, 'giving-up')],
  };
};
