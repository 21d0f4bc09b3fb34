import { t } from '@lingui/core/macro';
import { servicePs, waitText } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'update-running'> = ({
  subject: { name: service },
  figures: { isRollback, hasLeader, awaits, isUnreported, isIdle },
  severity,
}) => {
  const { task = '', node = '' } = awaits ?? {};
  const isStuck = severity === 'problem';
  if (isIdle)
    return {
      symptom: t`The rollback of ${service} has no task to replace.`,
      cause: t`Its tasks were created with the restored spec. No updater had to run, so Docker does not report the rollback as completed.`,
      command: servicePs(service),
      remedy: '',
    };
  if (isUnreported && !isStuck)
    return {
      symptom: t`The update of ${service} is unfinished.`,
      cause: t`A later command has cleared its status, so Docker reports neither its end nor a pause.`,
      command: servicePs(service),
      remedy: t`If no more tasks are replaced, start over with docker service update --force ${service}.`,
    };
  const going = isRollback ? t`${service} is being rolled back.` : t`${service} is being updated.`;
  return {
    symptom: isStuck
      ? isRollback
        ? t`The rollback of ${service} is stuck.`
        : t`The update of ${service} is stuck.`
      : hasLeader
        ? going
        : t`The update of ${service} waits for a leader.`,
    cause: sentences(awaits && waitText(task, node), isStuck && t`A replacement on another node does not count.`),
    command: servicePs(service),
    remedy: isStuck
      ? t`Once an available node suits the service and nothing else is wrong with it, start over with docker service update --force ${service}.`
      : '',
  };
};
