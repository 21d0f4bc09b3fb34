/** The user-facing text for the finding that a service answers with HTTP 5xx. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'server-errors'> = ({ subject: { name: service }, figures }) => {
  const [port, status] = [String(figures.port), String(figures.status)];
  return {
    symptom: t`${service} answers clients on port ${port} with HTTP ${status}.`,
    cause: t`Their requests arrive, and the program reports an error that Swarm does not see.`,
    command: `docker service logs --tail 20 ${service}`,
  };
};
