/** The user-facing text for the finding that a service has cleared its backlog. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'caught-up'> = ({ subject: { name: service }, figures: { tasks } }) => ({
  symptom: t`${service} has caught up.`,
  cause: plural(tasks, {
    one: 'The backlog is gone, and its task keeps up.',
    other: 'The backlog is gone, and its # tasks keep up.',
  }),
});
