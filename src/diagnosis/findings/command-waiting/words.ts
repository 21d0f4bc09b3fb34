import { t } from '@lingui/core/macro';
import type { Obstacle } from '../../../protocol/finding.ts';
import { leaderCause, quorumRemedy } from '../../words/findings/refusal-words.ts';
import { servicePs } from '../../words/findings/service-words.ts';
import { type FindingWords, sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'command-waiting'> = ({ subject: { name: host }, figures: { command, obstacle } }) =>
  explainWait(command, host, obstacle);

function explainWait(command: string, host: string, obstacle: Obstacle): FindingWords {
  const forLeader = (cause: string, remedy: string): FindingWords => ({
    symptom: t`${command} on ${host} is waiting for a leader.`,
    cause: sentences(leaderCause(), cause),
    command: 'docker info',
    host,
    remedy,
  });
  // The host itself may still act as the leader.
  const forMajority = (cause: string, remedy: string): FindingWords => ({
    ...forLeader(cause, remedy),
    symptom: t`${command} on ${host} is waiting for a majority of the managers.`,
  });
  switch (obstacle.is) {
    case 'election':
      return forLeader(t`No leader has taken over yet.`, quorumRemedy());
    case 'quorum':
      return forMajority(t`Without a quorum, nothing is committed, and no leader can be elected.`, quorumRemedy());
    case 'cut-off':
      return forMajority(
        t`${host} is cut off from the majority of the managers.`,
        t`Run the command on another manager.`,
      );
    case 'logs': {
      const { service, node } = obstacle;
      return {
        symptom: t`${command} is waiting, and ${node} does not answer.`,
        cause: t`Logs stay on the node that wrote them, so the command asks every node that has or had a task of ${service}.`,
        command: servicePs(service),
        remedy: t`Press Ctrl-C. To read the logs of one task, give its ID instead of the service.`,
      };
    }
    case 'node': {
      const { service, node } = obstacle;
      return {
        symptom: t`${command} is waiting for a task of ${service} on ${node}.`,
        cause: t`${node} does not answer, and the leader counts on it until it is marked Down.`,
        command: servicePs(service),
        remedy: detachRemedy(),
      };
    }
    case 'tasks': {
      const { service } = obstacle;
      return {
        symptom: t`${command} is still waiting for the tasks of ${service}.`,
        cause: t`It has no time limit.`,
        command: servicePs(service),
        remedy: detachRemedy(),
      };
    }
  }
}

const detachRemedy = (): string => t`Ctrl-C ends only the waiting, not the change. With --detach, it does not wait.`;
