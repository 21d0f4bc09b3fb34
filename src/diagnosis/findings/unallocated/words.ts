import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { servicePs } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { allocationFailureText } from '../../words/reasons.ts';

export const words: Words<'unallocated'> = ({ subject: { name: service }, figures }) => {
  const { task, count } = figures;
  return {
    symptom: figures.isOfNode
      ? plural(count, {
          one: `${task} stays Preparing, because its node has no address on its network.`,
          other: `# tasks of ${service} stay Preparing, because their nodes have no address on its network.`,
        })
      : plural(count, {
          one: `${task} stays New, waiting for a network address.`,
          other: `# tasks of ${service} stay New, waiting for a network address.`,
        }),
    ...allocationObstacle(figures),
    command: servicePs(service),
  };
};

function allocationObstacle({ reason, ofNetwork }: FindingFigures['unallocated']): { cause: string; remedy: string } {
  if (reason?.code === 'network-pending' && ofNetwork) {
    const { network } = reason;
    return {
      cause: sentences(t`The network ${network} cannot be set up.`, allocationFailureText(ofNetwork)),
      remedy: t`Remove the services on ${network}, and then the network. Create it again with -d overlay and a --subnet that no other network uses.`,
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
