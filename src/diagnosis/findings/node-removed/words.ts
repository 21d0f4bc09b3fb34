/** The user-facing text for the finding that a removed node has not left the swarm. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { stillRunningText } from '../../words/findings/node-words.ts';
import { leaveSwarm } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-removed'> = ({
  subject: { name: node },
  figures: { isManager, stillRunning, isFrozen, isDisconnected, isOnlyManager },
}) => ({
  symptom: t`${node} was removed from the swarm, but has not left it.`,
  cause: isOnlyManager
    ? t`${node} is the only manager, and still leads it.`
    : t`Removing a node only deletes its entry, and the managers now refuse it.`,
  details: stillRunning > 0 && stillRunningText(stillRunning),
  command: 'docker info',
  host: node,
  remedy: [
    isFrozen && { is: 'resume-daemon', node },
    isDisconnected && { is: 'reconnect', node },
    isOnlyManager
      ? t`Promote another node. If ${node} leaves before that one is a manager, the swarm's state is lost.`
      : [leaveSwarm(node, isManager), t`After that it can join again.`],
  ],
});
