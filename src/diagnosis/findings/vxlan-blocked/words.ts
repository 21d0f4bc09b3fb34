import { t } from '@lingui/core/macro';
import { firewallText, listRules, openPort } from '../../words/findings/network-words.ts';
import type { Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'vxlan-blocked'> = ({ subject: { name: node }, figures: { port, by, from } }) => {
  const senders = listOf(from ?? []);
  return {
    symptom: firewallText(node, `${port}/udp`, from),
    cause: from
      ? t`That port carries overlay traffic as VXLAN, so no such packet from ${senders} reaches ${node}. The managers do not check that port.`
      : t`That port carries overlay traffic as VXLAN, so no such packet from another node reaches ${node}. The managers do not check that port.`,
    command: listRules(by),
    host: node,
    remedy: openPort(node, `${port}/udp`, by),
  };
};
