import { t } from '@lingui/core/macro';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'node-orphaned'> = ({ subject: { name: node } }) => ({
  symptom: t`${node} still belongs to a swarm that no longer exists.`,
  cause: t`Its managers are gone, and the swarm that another docker swarm init has created does not know it.`,
  command: 'docker info',
  host: node,
  remedy: t`Run docker swarm leave on ${node}. After that it can join again.`,
});
