import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'node-idle'> = ({ subject: { name: node } }) => ({
  symptom: t`${node} is available, but runs no task.`,
  cause: t`Swarm does not rebalance, so only new tasks go there.`,
  command: `docker node ps ${node}`,
  remedy: t`Scale a service up, or restart its tasks with docker service update --force.`,
});
