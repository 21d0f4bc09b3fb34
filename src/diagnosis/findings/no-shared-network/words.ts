/** The user-facing text for the finding that two services share no network. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'no-shared-network'> = ({ subject: { name: service }, figures }) => {
  const { dependency, network, isDefault } = figures;
  return {
    symptom: t`${service} depends on ${dependency}, but they share no network.`,
    cause: t`So it cannot reach ${dependency} by that name.`,
    ...(isDefault && { details: t`A service that lists \`networks\` is not on the stack's default network.` }),
    remedy: [
      runCommand(`docker service update --network-add ${network} ${service}`),
      t`To keep that, give both services a common network in the stack file.`,
    ],
  };
};
