import { t } from '@lingui/core/macro';
import { NODE_LS } from '../../words/findings/node-words.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'node-rejoining'> = ({ subject: { name: node }, figures }) => ({
  symptom: figures.isHealed
    ? t`Restored links have given ${node} a way back, and it has not rejoined the swarm yet.`
    : t`${node} is back, and has not rejoined the swarm yet.`,
  cause:
    figures.role === 'manager'
      ? t`A manager has rejoined once it leads, or follows a leader that has heard from it.`
      : t`It has rejoined once a leader has heard from it.`,
  command: NODE_LS,
  remedy: '',
});
