import { plural, t } from '@lingui/core/macro';
import { NODE_LS } from '../../words/findings/node-words.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'node-drained'> = ({ subject: { name: node }, figures: { tasks } }) => ({
  symptom: t`${node} is drained.`,
  cause:
    tasks > 0
      ? plural(tasks, { one: 'One of its tasks has not ended yet.', other: '# of its tasks have not ended yet.' })
      : t`A drained node stays in the swarm, but gets no tasks.`,
  command: NODE_LS,
  remedy: t`To use it again, run docker node update --availability active ${node}.`,
});
