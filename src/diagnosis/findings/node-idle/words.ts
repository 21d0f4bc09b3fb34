/** The user-facing text for the finding that an available node runs no task. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { nodeArgumentOf } from '../../words/findings/node-words.ts';
import { forceUpdate } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-idle'> = (
  { subject: { name: node }, figures: { service } },
  _cause,
  findings,
) => ({
  symptom: t`${node} is available, but runs no task.`,
  cause: t`Swarm does not rebalance, so only new tasks go there.`,
  command: `docker node ps ${nodeArgumentOf(node, findings)}`,
  remedy: [t`Replacing the tasks of a service spreads them again.`, forceUpdate(service)],
});
