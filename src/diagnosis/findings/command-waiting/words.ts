/** The user-facing text for the finding that the user's command is blocked. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { servicePs } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'command-waiting'> = ({
  subject: { name: host },
  figures: { command, obstacle },
}) => {
  if (!('service' in obstacle))
    return {
      // Outside an election, the host itself may still act as the leader.
      symptom:
        obstacle.is === 'election'
          ? t`\`${command}\` on ${host} is waiting for a leader.`
          : t`\`${command}\` on ${host} is waiting for a majority of the managers.`,
      cause: {
        election: t`No leader has taken over yet.`,
        quorum: t`Without a quorum, nothing is committed, and no leader can be elected.`,
        'cut-off': t`${host} is cut off from the majority of the managers.`,
      }[obstacle.is],
      details: t`A manager passes such a command to the leader, even if it only reads.`,
      command: 'docker info',
      host,
      remedy: obstacle.is === 'cut-off' ? t`Run the command on another manager.` : { is: 'await-election' },
    };
  const { service } = obstacle;
  const node = 'node' in obstacle ? obstacle.node : '';
  if (obstacle.is === 'logs')
    return {
      symptom: t`\`${command}\` is waiting, and ${node} does not answer.`,
      cause: t`The logs of ${service} stay on the nodes that wrote them.`,
      command: servicePs(service),
      remedy: t`Press Ctrl-C. To read the logs of one task, give its ID instead of the service.`,
    };
  return {
    symptom: node
      ? t`\`${command}\` is waiting for a task of ${service} on ${node}.`
      : t`\`${command}\` is still waiting for the tasks of ${service}.`,
    cause: node ? t`${node} does not answer, and is not marked Down yet.` : t`It has no time limit.`,
    command: servicePs(service),
    remedy: t`Ctrl-C ends only the waiting, not the change. With \`--detach\`, it does not wait.`,
  };
};
