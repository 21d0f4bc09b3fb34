/** The user-facing text for the finding that the workers have no manager left. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import {
  containersKeepRunningText,
  restoreBackupAdvice,
  threeManagersAdvice,
} from '../../words/findings/cluster-words.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'no-manager'> = ({ figures: { last } }) => ({
  symptom: t`The workers have no manager.`,
  cause: last ? outageText(last.node, last.outage) : containersKeepRunningText(),
  details: last && containersKeepRunningText(),
  command: 'docker info',
  ...(last && { host: last.node }),
  remedy: restoreBackupAdvice(),
  prevention: () => ({ remedy: threeManagersAdvice(), setting: null }),
});
