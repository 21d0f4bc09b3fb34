/** The user-facing text for the finding that a host's MTU is too small. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { mtuRemedy } from '../../words/network-remedies.ts';

export const words: FindingTextBuilder<'mtu-mismatch'> = ({ subject: { name: node }, figures }) => {
  const { network } = figures;
  const [mtu, needed] = [String(figures.mtu), String(figures.needed)];
  const [cause = '', details, recreate] = mtuRemedy(network, figures.mtu - 50);
  return {
    symptom: t`The MTU of ${node} is ${mtu}, but the network ${network} sends packets of up to ${needed} bytes.`,
    cause,
    details,
    command: 'ip link show eth0',
    host: node,
    remedy: [t`Raise the MTU of ${node} to ${needed}, or lower the network's.`, recreate],
  };
};
