/** The user-facing text for the finding that a service has zero replicas. */
import { t } from '@lingui/core/macro';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'scaled-to-zero'> = ({ subject: { name: service } }) => ({
  symptom: t`${service} is scaled to 0 replicas.`,
  cause: t`The service still exists, but wants no tasks.`,
  command: 'docker service ls',
  remedy: runCommand(`docker service scale ${service}=1`, { when: 'wanted' }),
});
