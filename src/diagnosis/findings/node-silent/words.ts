import { plural, t } from '@lingui/core/macro';
import { absenceRemedy, alsoText, NODE_LS, silenceCause } from '../../words/findings/node-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'node-silent'> = ({ subject: { name: node }, figures }, cause) => {
  const { outage, also, agent, state, tasks, hasLeader } = figures;
  return {
    symptom: outage
      ? outageText(node, outage)
      : figures.isUnreachable && state === 'ready'
        ? t`The manager ${node} is unreachable.`
        : t`The managers do not hear from ${node}.`,
    cause: sentences(
      !outage && silenceCause(cause, agent),
      alsoText(also),
      state === 'down'
        ? t`It has been marked Down.`
        : hasLeader
          ? t`It is not marked Down yet.`
          : t`Without a working leader, nobody marks it Down.`,
      tasks > 0 &&
        plural(tasks, {
          one: 'The managers still count its task as running.',
          other: 'The managers still count its # tasks as running.',
        }),
    ),
    command: NODE_LS,
    remedy: absenceRemedy(node, figures, false, cause),
  };
};
