import { t } from '@lingui/core/macro';
import { alsoText, stillRunningText } from '../../words/findings/node-words.ts';
import { outageRemedy } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'node-removed'> = ({
  subject: { name: node },
  figures: { isManager, stillRunning, isFrozen, isDisconnected, isOnlyManager },
}) => ({
  symptom: t`${node} was removed from the swarm, but has not left it.`,
  cause: sentences(
    isOnlyManager
      ? t`${node} is the only manager, and still leads it.`
      : t`Removing a node only deletes its entry. The managers now refuse its agent.`,
    alsoText(isDisconnected && ['cable']),
    stillRunning > 0 && stillRunningText(stillRunning),
  ),
  command: 'docker info',
  host: node,
  remedy: sentences(
    isFrozen && outageRemedy(node, 'paused'),
    isDisconnected && outageRemedy(node, 'cable'),
    isOnlyManager
      ? t`Promote another node. If ${node} leaves before that one is a manager, the swarm's state is lost.`
      : isManager
        ? t`Run docker swarm leave --force on ${node}. After that it can join again.`
        : t`Run docker swarm leave on ${node}. After that it can join again.`,
  ),
});
