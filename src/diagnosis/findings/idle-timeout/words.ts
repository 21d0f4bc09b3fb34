/** The user-facing text for the finding that an idle connection was dropped. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { explanationOf, type FindingTextBuilder } from '../../words/findings/words.ts';
import { idleRemedy } from '../../words/network-remedies.ts';

export const words: FindingTextBuilder<'idle-timeout'> = ({
  subject: { name: service },
  figures: { target, idleSeconds: seconds },
}) => ({
  symptom: t`A connection from ${service} to ${target} was lost after ${seconds} s without traffic.`,
  ...explanationOf(idleRemedy(target)),
  command: `docker service logs ${service}`,
});
