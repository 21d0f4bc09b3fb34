/** The user-facing text for the finding that a health check calls its own service. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'check-needs-own-name'> = ({
  subject: { name: service },
  figures: { name },
}) => ({
  symptom: t`The health check of ${service} looks up ${name}, a name that resolves only once a task is healthy.`,
  cause: t`So it waits for itself.`,
  command: `docker service inspect ${service}`,
  remedy: t`Let the check call localhost instead of ${name}.`,
});
