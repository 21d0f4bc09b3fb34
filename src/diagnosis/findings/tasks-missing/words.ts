/** The user-facing text for the finding that a service runs too few tasks. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'tasks-missing'> = ({ subject: { name: service }, figures }) => {
  const { running, desired, isOutdated } = figures;
  return {
    symptom: isOutdated
      ? t`Some tasks of ${service} are not running.`
      : t`${service} has ${running} of ${desired} tasks running.`,
    cause: shortageCause(figures),
    details: t`A task counts here if it is wanted and really runs. \`docker service ls\` can show another number.`,
  };
};

function shortageCause({ waitsFor, limit, awaited: node, isDelayed }: FindingFigures['tasks-missing']): string {
  switch (waitsFor) {
    case 'leader':
      return t`Without a working leader, no task is started or replaced.`;
    case 'node':
      if (limit === 'global') return t`Tasks of global services are not replaced elsewhere.`;
      if (limit === 'never') return t`Its restart condition is \`none\`.`;
      return node
        ? t`The leader replaces no task of ${node} until it has given up on the node or heard from it.`
        : t`A task is on a node that the leader has not heard from.`;
    case 'health':
      return t`The new containers run, but their tasks stay Starting until their health check passes.`;
    case 'start':
      return isDelayed ? t`New tasks wait for the restart delay.` : t`New tasks have been created, and do not run yet.`;
    case null:
      return '';
  }
}
