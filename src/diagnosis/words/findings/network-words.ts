/** User-facing sentences and commands about links and firewalls, shared by several findings and stories. */

import { t } from '@lingui/core/macro';
import type { BlockedBy } from '../../../protocol/firewall.ts';
import { shortList } from '../wording.ts';

export const listRulesCommand = (by: BlockedBy = 'INPUT'): string =>
  by === 'ufw' ? 'sudo ufw status verbose' : `sudo iptables -S ${by}`;

export const undoTcAdvice = (): string =>
  t`If \`tc\` has changed them, undo that where it was run: \`sudo tc qdisc del dev eth0 root\`.`;

export function firewallText(node: string, port: string, from?: readonly string[]): string {
  if (!from) return t`A firewall on ${node} blocks port ${port}.`;
  const senders = shortList(from);
  return t`A firewall on ${node} blocks port ${port} from ${senders}.`;
}
