/** The user-facing text for the finding that a service has zero replicas. */
import { t } from '@lingui/core/macro';
import { run } from '../../words/findings/remedy.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'scaled-to-zero'> = ({ subject: { name: service } }) => ({
  symptom: t`${service} is scaled to 0 replicas.`,
  cause: t`The service still exists, but wants no tasks.`,
  command: 'docker service ls',
  remedy: run(`docker service scale ${service}=1`, { when: 'wanted' }),
});
