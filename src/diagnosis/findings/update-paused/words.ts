/** The user-facing text for the finding that an update or rollback is paused. `figures` is the data from rule.ts. */

import { t } from '@lingui/core/macro';
import { programMismatchIn } from '../../../docker/program-mismatch.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { forceUpdate, type Remedy } from '../../words/findings/remedy.ts';
import { newTaskFailure } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';

export const words: FindingTextBuilder<'update-paused'> = ({ subject: { name: service }, figures }, cause) => {
  const failure =
    newTaskFailure(figures) || t`Swarm counts every new task that ends early as failed, whatever ended it.`;
  const { similar } = figures;
  const mismatch =
    cause?.code === 'crash-loop'
      ? (cause.figures.mismatch ?? programMismatchIn(cause.figures.log))
      : programMismatchIn(figures.error);
  return {
    symptom: figures.isRollback ? t`The rollback of ${service} is paused.` : t`The update of ${service} is paused.`,
    cause: similar
      ? t`The image was not found: did you mean ${similar}?`
      : mismatch
        ? explainMismatch(mismatch).cause
        : failure,
    details: similar && failure,
    command: `docker service inspect --pretty ${service}`,
    remedy: pausedRemedy(service, figures),
  };
};

function pausedRemedy(service: string, { end, isRollback }: FindingFigures['update-paused']): Remedy {
  const restart = forceUpdate(service, 'node-suits');
  if (end === 'evicted' || end === 'drained' || end === 'down') return restart;
  if (end === 'killed') return forceUpdate(service);
  if (end === 'disk-full') return [t`Free space there.`, restart];
  return [
    isRollback
      ? t`If its tasks keep failing, update ${service} to a version that works.`
      : t`If the update is at fault, correct it with another one. \`docker service rollback ${service}\` undoes only the latest command.`,
    restart,
  ];
}
