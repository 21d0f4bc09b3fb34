/** The user-facing text for the finding that a firewall blocks a needed port. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { firewallText, listRulesCommand } from '../../words/findings/network-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'port-blocked'> = ({ subject: { name: node }, figures }) => {
  const port = `${figures.port}/${figures.protocol}`;
  const uses = {
    management: t`Other managers and agents need that port to reach this manager.`,
    gossip: t`Gossip uses that port to tell the nodes where the tasks are.`,
    published: t`A service publishes that port, so clients cannot enter at this node.`,
  };
  return {
    symptom: firewallText(
      node,
      figures.also ? shortList([port, `${figures.port}/${figures.also}`]) : port,
      figures.from,
    ),
    cause: figures.isJoining
      ? t`${node} cannot become a manager until the leader reaches it on that port.`
      : uses[figures.carries],
    command: listRulesCommand(figures.by ?? (figures.carries === 'published' ? 'DOCKER-USER' : 'INPUT')),
    host: node,
    remedy: { is: 'open-port', node, port, by: figures.by },
  };
};
