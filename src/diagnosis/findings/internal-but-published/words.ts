/** The user-facing text for the finding that an internal network hides no published port. rule.ts supplies `figures`. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { code, shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'internal-but-published'> = ({
  subject: { name: service },
  figures,
  isInStack,
}) => {
  const [port, networks] = [String(figures.port), shortList(figures.networks)];
  const target = figures.protocol === 'tcp' ? figures.target : `${figures.target}/${figures.protocol}`;
  const command = code(`docker service update --publish-rm ${target} ${service}`);
  return {
    symptom: plural(figures.networks.length, {
      one: `Port ${port} of ${service} is open on every node, although ${networks} is an internal network.`,
      other: `Port ${port} of ${service} is open on every node, although ${networks} are internal networks.`,
    }),
    cause: t`Publishing also attaches its tasks to the ingress network.`,
    details: t`Services on the same network reach it by name, without a published port.`,
    command: 'docker service ls',
    remedy: isInStack
      ? t`To close the port, remove it from \`ports\` in the stack file, and deploy it again.`
      : t`To close the port, run ${command}.`,
  };
};
