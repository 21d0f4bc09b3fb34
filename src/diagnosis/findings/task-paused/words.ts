import { t } from '@lingui/core/macro';
import { run } from '../../words/findings/remedy.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'task-paused'> = ({ figures: { task, node, container } }) => ({
  symptom: t`The container of ${task} on ${node} is paused.`,
  cause: t`Swarm still counts the task as running, and a request that goes to it gets no answer.`,
  command: 'docker ps',
  host: node,
  remedy: run(`docker unpause ${container}`, { host: node }),
});
