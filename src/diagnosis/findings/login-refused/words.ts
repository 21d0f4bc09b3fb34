/** The user-facing text for the finding that a server refuses a login. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';

export const words: FindingTextBuilder<'login-refused'> = ({ figures }) => {
  const { mismatch, by } = figures;
  const [client, server] = [mismatch.given.owner, mismatch.wanted.owner];
  return {
    symptom: by === 'user' ? t`${server} refused your login.` : t`${server} refuses the login of ${client}.`,
    ...explainMismatch(mismatch),
    command: figures.server === 'service' ? `docker service logs --tail 20 ${server}` : '',
  };
};
