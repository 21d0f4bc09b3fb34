/** The user-facing text for the finding that the workers have no manager left. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { keepRunning, restoreBackup, threeManagers } from '../../words/findings/cluster-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'no-manager'> = ({ figures: { last } }) => ({
  symptom: t`The workers have no manager.`,
  cause: last ? outageText(last.node, last.outage) : keepRunning(),
  details: last && keepRunning(),
  command: 'docker info',
  ...(last && { host: last.node }),
  remedy: restoreBackup(),
  prevention: () => ({ remedy: threeManagers(), setting: null }),
});
