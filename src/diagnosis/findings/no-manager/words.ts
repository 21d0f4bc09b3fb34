import { t } from '@lingui/core/macro';
import { restoreBackup } from '../../words/findings/cluster-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'no-manager'> = ({ figures: { last } }) => ({
  symptom: t`The workers have no manager.`,
  cause: sentences(
    last && outageText(last.node, last.outage),
    t`Running containers go on, but nothing is changed or replaced.`,
  ),
  command: 'docker info',
  ...(last && { host: last.node }),
  remedy: restoreBackup(),
});
