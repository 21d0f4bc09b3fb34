/** The user-facing text for the finding that an overlay overlaps the hosts' network. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { explanationOf, type FindingTextBuilder } from '../../words/findings/words.ts';
import { overlapRemedy } from '../../words/network-remedies.ts';

export const words: FindingTextBuilder<'subnet-overlap'> = ({
  subject: { name: network },
  figures: { subnet, host, address, isIngress },
}) => ({
  symptom: t`The subnet of ${network}, ${subnet}, contains the address of ${host}, ${address}.`,
  ...explanationOf(overlapRemedy(network, isIngress)),
  command: `docker network inspect ${network}`,
});
