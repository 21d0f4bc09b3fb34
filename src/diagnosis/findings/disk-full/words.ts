import { t } from '@lingui/core/macro';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'disk-full'> = ({ subject: { name: node }, figures: { isManager, hasStoppedManager } }) => ({
  symptom: t`The disk of ${node} is full.`,
  cause: sentences(
    t`That stops no container, but no image can be pulled and no container created.`,
    hasStoppedManager
      ? t`Its manager has stopped, because it cannot write its Raft log.`
      : isManager && t`A manager stops at its next write.`,
  ),
  command: 'df -h',
  host: node,
  remedy: t`Free space on ${node}. In the simulation, that is an item in the node's menu.`,
});
