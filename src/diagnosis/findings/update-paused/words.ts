import { t } from '@lingui/core/macro';
import type { Finding, FindingFigures } from '../../../protocol/finding.ts';
import { newTaskFailure } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'update-paused'> = ({ subject: { name: service }, figures }, cause) => {
  const failure = newTaskFailure(figures);
  const { similar } = figures;
  return {
    symptom: figures.isRollback ? t`The rollback of ${service} is paused.` : t`The update of ${service} is paused.`,
    cause: sentences(
      failure || t`Swarm counts every new task that ends early as failed, whatever ended it.`,
      similar && t`Did you mean ${similar}?`,
    ),
    command: `docker service inspect --pretty ${service}`,
    remedy: pausedRemedy(service, figures, cause),
  };
};

/** `cause` is a failure that goes on. */
function pausedRemedy(
  service: string,
  { end, isRollback }: FindingFigures['update-paused'],
  cause: Finding | undefined,
): string {
  if (end === 'evicted' || end === 'drained' || end === 'down')
    return t`Once an available node suits the service and nothing else is wrong with it, start over with docker service update --force ${service}.`;
  if (end === 'killed') return t`To start over, run docker service update --force ${service}.`;
  if (end === 'disk-full' && isRollback)
    return t`Free space there. After that, docker service update --force ${service} finishes the rollback.`;
  if (end === 'disk-full')
    return t`Free space there. If nothing else is wrong with the update, docker service update --force ${service} starts over.`;
  const restart =
    !cause &&
    t`If all its tasks run now and the new version works, docker service update --force ${service} starts over.`;
  return sentences(
    restart,
    isRollback
      ? t`If its tasks keep failing, update ${service} to a version that works.`
      : t`If the update is at fault, correct it with another one. docker service rollback ${service} undoes only the latest command, so it helps if no other has followed, not even a repetition or a change of replicas.`,
  );
}
