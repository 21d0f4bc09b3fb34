/** The user-facing text for the finding that a node is drained. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import { activateNode } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-drained'> = ({ subject: { name: node }, figures: { tasks } }) => ({
  symptom: t`${node} is drained.`,
  cause:
    tasks > 0
      ? plural(tasks, { one: 'One of its tasks has not ended yet.', other: '# of its tasks have not ended yet.' })
      : t`A drained node stays in the swarm, but gets no tasks.`,
  remedy: activateNode(node, 'wanted'),
});
