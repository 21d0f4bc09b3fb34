/** The user-facing text for the finding that a port is open on all addresses. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { anyAddressCause, anyAddressRemedy } from '../../words/findings/refusal-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'port-open-to-all'> = ({
  subject: { name: service },
  figures: { address, port: number },
}) => {
  const port = String(number);
  return {
    symptom: t`Port ${port} of ${service} is published on every node, not only on ${address}.`,
    cause: anyAddressCause(),
    command: 'docker service ls',
    remedy: anyAddressRemedy(),
  };
};
