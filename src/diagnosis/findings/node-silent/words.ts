/** The user-facing text for the finding that a node does not respond. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { absenceRemedy, silenceCauseText } from '../../words/findings/node-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-silent'> = ({ subject: { name: node }, figures }, cause) => {
  const { outage, agent, state, tasks, hasLeader } = figures;
  const pending = hasLeader ? t`It is not marked Down yet.` : t`Without a working leader, nobody marks it Down.`;
  return {
    symptom: outage
      ? outageText(node, outage)
      : figures.isUnreachable && state === 'ready'
        ? t`The manager ${node} is unreachable.`
        : t`The managers do not hear from ${node}.`,
    cause: (!outage && silenceCauseText(cause, agent)) || (state === 'down' ? t`It has been marked Down.` : pending),
    details: tasks > 0 && t`The managers still count what ran there as running.`,
    remedy: absenceRemedy(node, figures, false, cause),
  };
};
