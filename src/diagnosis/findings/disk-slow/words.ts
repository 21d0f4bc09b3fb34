import { t } from '@lingui/core/macro';
import { NODE_LS } from '../../words/findings/node-words.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'disk-slow'> = ({ subject: { name: node }, figures }) => {
  const syncMs = String(figures.syncMs);
  return {
    symptom: t`The disk of ${node} takes ${syncMs} ms for each write.`,
    cause: t`A manager stores each vote and each Raft entry before it answers, so elections and changes that need it wait.`,
    command: NODE_LS,
    remedy: t`Give ${node} a faster disk, or stop whatever else keeps its disk busy.`,
  };
};
