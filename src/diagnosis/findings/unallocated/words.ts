/** The user-facing text for the finding that a task waits for an address or port. rule.ts supplies `figures`. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { taskStateText } from '../../words/docker-terms.ts';
import type { Explanation, FindingTextBuilder } from '../../words/findings/words.ts';
import { taskName } from '../../words/names.ts';
import { allocationFailureText } from '../../words/reasons.ts';

export const words: FindingTextBuilder<'unallocated'> = ({ subject: { name: service }, figures }) => {
  const { count } = figures;
  const task = taskName(figures.task, figures.node);
  const state = taskStateText(figures.isOfNode ? 'preparing' : 'new');
  return {
    symptom: plural(count, {
      one: `${task} stays ${state}, waiting for a network address.`,
      other: `# tasks of ${service} stay ${state}, waiting for a network address.`,
    }),
    ...allocationObstacle(figures),
  };
};

function allocationObstacle({ reason, ofNetwork }: FindingFigures['unallocated']): Explanation {
  if (reason?.code === 'network-pending' && ofNetwork) {
    const { network } = reason;
    return {
      cause: t`The network ${network} cannot be set up.`,
      details: allocationFailureText(ofNetwork),
      remedy: t`Remove the services on ${network}, and then the network. Create it again with \`-d overlay\` and a \`--subnet\` that no other network uses.`,
    };
  }
  return {
    cause: reason ? allocationFailureText(reason) : t`Only the leader's log tells why.`,
    remedy:
      reason?.code === 'subnet-full'
        ? t`Run fewer tasks on that network, or move the service to one with a larger subnet.`
        : reason?.code === 'network-removed'
          ? t`Remove the service, and create it again. A new network of the same name would have another ID.`
          : t`Check the service's networks and published ports.`,
  };
}
