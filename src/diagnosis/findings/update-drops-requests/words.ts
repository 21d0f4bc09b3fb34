/** The user-facing text for the finding that an update has dropped requests. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'update-drops-requests'> = ({ subject: { name: service } }) => ({
  symptom: t`Requests reached tasks of ${service} that were not listening.`,
  cause: t`Without a health check, Swarm sends requests to a new task as soon as its container has started.`,
  command: `docker service inspect ${service}`,
  remedy: t`Add a check with \`--health-cmd\`. A task then gets requests, and the update goes on, only once it is healthy.`,
});
