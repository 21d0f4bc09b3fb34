import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'node-rejoining'> = ({ subject: { name: node }, figures }) => ({
  symptom: figures.isHealed
    ? t`Restored links have given ${node} a way back, and it has not rejoined the swarm yet.`
    : t`${node} is back, and has not rejoined the swarm yet.`,
  cause: t`That takes a working leader that has heard from it.`,
});
