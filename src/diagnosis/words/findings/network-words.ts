/** The sentences about links and firewalls that several findings or stories share. */

import { t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { BlockedBy } from '../../../protocol/firewall.ts';
import { listOf } from '../wording.ts';
import { sentences } from './words.ts';

/** Beside packet loss, a shorter delay would only distract. */
const WORTH_NAMING_MS = 100;

export const listRules = (by: BlockedBy = 'INPUT'): string =>
  by === 'ufw' ? 'sudo ufw status verbose' : `sudo iptables -S ${by}`;

export const restoreQuality = (): string =>
  t`Restore the links. If tc has changed them, undo that where it was run: sudo tc qdisc del dev eth0 root.`;

export function firewallText(node: string, port: string, from?: readonly string[]): string {
  if (!from) return t`A firewall on ${node} blocks port ${port}.`;
  const senders = listOf(from);
  return t`A firewall on ${node} blocks port ${port} from ${senders}.`;
}

export function openPort(node: string, port: string, by?: BlockedBy): string {
  if (by === 'ufw') return t`Allow port ${port} in ufw on ${node}. If a rule denies it, delete that rule.`;
  return sentences(
    t`Open port ${port} on ${node}.`,
    by && t`The first rule that matches decides, so delete one that drops it, or insert yours with iptables -I.`,
  );
}

export function degradedText({
  link: [from, to],
  isClogged,
  loss,
  delayMs,
  jitterMs,
  isOneWay,
}: FindingFigures['link-degraded']): string {
  if (isClogged) return t`The link from ${from} to ${to} is clogged.`;
  const link = isOneWay ? t`The link from ${from} to ${to}` : t`The link between ${from} and ${to}`;
  const percent = Number((loss * 100).toFixed(3));
  const most = Math.round(delayMs + (jitterMs ?? 0));
  if (loss > 0 && most >= WORTH_NAMING_MS)
    return jitterMs
      ? t`${link} loses ${percent}% of its packets, and delays each by up to ${most} ms.`
      : t`${link} loses ${percent}% of its packets, and delays each by ${delayMs} ms.`;
  if (loss > 0) return t`${link} loses ${percent}% of its packets.`;
  return jitterMs
    ? t`${link} delays each packet by up to ${most} ms.`
    : t`${link} delays each packet by ${delayMs} ms.`;
}
