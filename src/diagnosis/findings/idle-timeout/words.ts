import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';
import { idleRemedy } from '../../words/network-remedies.ts';

export const words: Words<'idle-timeout'> = ({
  subject: { name: service },
  figures: { target, idleSeconds: seconds },
}) => {
  const [cause = '', remedy = ''] = idleRemedy(target);
  return {
    symptom: t`A connection from ${service} to ${target} was lost after ${seconds} s without traffic.`,
    cause,
    command: `docker service logs ${service}`,
    remedy,
  };
};
