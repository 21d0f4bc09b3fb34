import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'join-pending'> = (
  { subject: { name: node }, figures: { remotes, isManager, isAlone } },
  cause,
) => {
  const address = listOf(remotes);
  const symptom = t`${node} has not finished joining a swarm.`;
  const leave = isManager ? 'docker swarm leave --force' : 'docker swarm leave';
  if (isAlone)
    return {
      symptom,
      cause: t`No other host is a manager, so there is no swarm to join.`,
      command: 'docker info',
      host: node,
      remedy: t`Run ${leave} on ${node}.`,
    };
  return {
    symptom,
    cause: isManager
      ? t`It has a manager’s certificate, but is not in the Raft group. A leader adds a manager only if it can connect to its advertised address.`
      : t`It has no certificate yet, and keeps trying ${address}.`,
    command: 'docker info',
    host: node,
    remedy: cause
      ? ''
      : isManager
        ? t`Check its --advertise-addr, and that a leader reaches port 2377 there. To give up, run docker swarm leave --force on ${node}.`
        : t`Check that the address is a manager’s, that ${node} reaches it, and that the swarm has a leader. To give up, run docker swarm leave on ${node}.`,
  };
};
