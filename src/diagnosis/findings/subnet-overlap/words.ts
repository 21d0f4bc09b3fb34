import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';
import { overlapRemedy } from '../../words/network-remedies.ts';

export const words: Words<'subnet-overlap'> = ({
  subject: { name: network },
  figures: { subnet, host, address, isIngress },
}) => {
  const [cause = '', remedy = ''] = overlapRemedy(network, isIngress);
  return {
    symptom: t`The subnet of ${network}, ${subnet}, contains the address of ${host}, ${address}.`,
    cause,
    command: `docker network inspect ${network}`,
    remedy,
  };
};
