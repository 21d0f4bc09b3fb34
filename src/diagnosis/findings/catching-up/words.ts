/** The user-facing text for the finding that a service works off its backlog. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'catching-up'> = ({
  subject: { name: service },
  figures: { tasks, queue, hasNewTasks },
}) => ({
  symptom: plural(tasks, { one: `${service} now keeps up.`, other: `# tasks of ${service} now keep up.` }),
  cause: queue
    ? t`The backlog in ${queue} still has to be worked off.`
    : hasNewTasks
      ? t`The old ones still have to work off their queues.`
      : t`Earlier requests are still waiting.`,
  details: hasNewTasks && !queue && t`A waiting request never moves to another task.`,
});
