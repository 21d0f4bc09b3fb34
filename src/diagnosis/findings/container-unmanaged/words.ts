/** The user-facing text for the finding that a task's container was restarted by hand. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { shortContainerName, shortId } from '../../words/docker-terms.ts';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'container-unmanaged'> = ({
  subject: { name: node },
  figures: { container, name },
}) => {
  const task = shortContainerName(name);
  return {
    symptom: t`The old container of ${task} still runs on ${node}, restarted by hand.`,
    cause: t`Its task ended when it stopped, so Swarm no longer counts it.`,
    details: t`To restart a service, use \`docker service update --force\`.`,
    command: 'docker ps',
    host: node,
    remedy: runCommand(`docker rm -f ${shortId(container)}`, { host: node }),
  };
};
