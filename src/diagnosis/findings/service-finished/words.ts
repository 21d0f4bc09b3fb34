/** The user-facing text for the finding that a service's tasks have finished. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'service-finished'> = ({
  subject: { name: service },
  figures: { count, isGlobal },
}) => ({
  symptom: plural(count, {
    one: `A task of ${service} has finished with code 0.`,
    other: `# tasks of ${service} have finished with code 0.`,
  }),
  cause: t`The restart policy asks for no new task.`,
  remedy: isGlobal
    ? t`For work that ends, remove the service and create it with \`--mode global-job\`.`
    : t`For work that ends, remove the service and create it with \`--mode replicated-job\`.`,
});
