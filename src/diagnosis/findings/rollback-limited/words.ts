/** The user-facing text for a rollback that did not go back as far as expected. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { changePhrases } from '../../words/change-summary.ts';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'rollback-limited'> = ({ subject: { name: service }, figures }) => {
  const [change = t`no setting differs`] = changePhrases(figures.changes);
  const command = `docker service inspect ${service}`;
  if (figures.undoesRollback)
    return {
      symptom: t`Swarm keeps one previous spec, so rolling back ${service} again undid the previous rollback: ${change}.`,
      cause: t`Each rollback swaps the two specs.`,
      command,
      remedy: t`To go back further, update ${service} to the settings that you want.`,
    };
  return {
    symptom: t`Swarm keeps one previous spec, so rolling back ${service} undid only its latest change: ${change}.`,
    cause: t`The earlier update is still in effect.`,
    command,
    remedy: figures.image
      ? runCommand(`docker service update --image ${figures.image} ${service}`, { when: 'wanted' })
      : t`To go back further, update ${service} to the settings that you want.`,
  };
};
