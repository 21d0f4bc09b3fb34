/** The user-facing text for the finding that a manager's address is unreachable. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'address-unreachable'> = ({
  subject: { name: node },
  figures: { address },
}) => ({
  symptom: t`${node} advertises ${address}, at which no other host reaches it.`,
  cause: t`Other nodes need that address to join the swarm.`,
  command: 'docker swarm join-token worker',
  remedy: t`If ${node} is the only manager, run \`docker swarm init --force-new-cluster\` there with another \`--advertise-addr\`. Otherwise it has to leave and join again.`,
});
