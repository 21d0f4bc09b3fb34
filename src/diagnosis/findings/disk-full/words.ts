/** The user-facing text for the finding that a host's disk is full. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'disk-full'> = ({ subject: { name: node }, figures: { isManager } }) => ({
  symptom: t`The disk of ${node} is full.`,
  cause: isManager
    ? t`A manager stops when it cannot write its Raft log, and no container can be created.`
    : t`That stops no container, but no image can be pulled and no container created.`,
  command: 'df -h',
  host: node,
  remedy: [{ is: 'free-disk', node }, t`In the simulation, that is an item in the node's menu.`],
});
