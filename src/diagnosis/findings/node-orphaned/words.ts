/** The user-facing text for the finding that a worker's swarm no longer exists. */
import { t } from '@lingui/core/macro';
import { leaveSwarm } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-orphaned'> = ({ subject: { name: node } }) => ({
  symptom: t`${node} still belongs to a swarm that no longer exists.`,
  cause: t`Its managers are gone, and the new swarm does not know it.`,
  command: 'docker info',
  host: node,
  remedy: [leaveSwarm(node, false), t`After that it can join again.`],
});
