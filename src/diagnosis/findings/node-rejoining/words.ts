/** The user-facing text for the finding that a repaired node has not rejoined. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { backoffText } from '../../words/wait-text.ts';

export const words: FindingTextBuilder<'node-rejoining'> = ({ subject: { name: node }, figures }) => ({
  symptom:
    figures.isHealed && !figures.isBackedOff
      ? t`Restored links have given ${node} a way back, and it has not rejoined the swarm yet.`
      : t`${node} is back, and has not rejoined the swarm yet.`,
  cause: figures.isBackedOff ? backoffText() : t`That takes a working leader that has heard from it.`,
});
