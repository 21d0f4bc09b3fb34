/** The user-facing text for the finding that a manager's disk is slow. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'disk-slow'> = ({ subject: { name: node }, figures }) => {
  const syncMs = String(figures.syncMs);
  return {
    symptom: t`The disk of ${node} takes ${syncMs} ms for each write.`,
    cause: t`A manager stores each vote and change before it answers, so both are delayed.`,
    remedy: { is: 'speed-up-disk', node },
  };
};
