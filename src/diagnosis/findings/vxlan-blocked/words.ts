/** The user-facing text for the finding that a firewall blocks VXLAN. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { firewallText, listRulesCommand } from '../../words/findings/network-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'vxlan-blocked'> = ({
  subject: { name: node },
  figures: { port, by, from },
}) => ({
  symptom: firewallText(node, `${port}/udp`, from),
  cause: t`That port carries overlay traffic (VXLAN) between containers on different nodes.`,
  details: t`The managers do not check that port.`,
  command: listRulesCommand(by),
  host: node,
  remedy: { is: 'open-port', node, port: `${port}/udp`, by },
});
