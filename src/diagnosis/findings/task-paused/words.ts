import { plural, t } from '@lingui/core/macro';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'task-paused'> = ({ figures: { task, node, container, others } }) => ({
  symptom: t`The container of ${task} on ${node} is paused.`,
  cause: sentences(
    t`Swarm still counts the task as running, and a request that goes to it gets no answer.`,
    others > 0 &&
      plural(others, {
        one: 'One more task of the service is paused.',
        other: '# more tasks of the service are paused.',
      }),
  ),
  command: 'docker ps',
  host: node,
  remedy: t`Run docker unpause ${container} on ${node}.`,
});
