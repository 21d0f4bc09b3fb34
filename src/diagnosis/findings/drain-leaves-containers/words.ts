/** The user-facing text for the finding that a drain has left containers running. rule.ts supplies `figures`. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { code, shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'drain-leaves-containers'> = ({ subject: { name: node }, figures }) => {
  const containers = shortList(figures.containers);
  const command = code(`docker stop ${figures.containers.join(' ')}`);
  return {
    symptom: plural(figures.containers.length, {
      one: `${node} is drained, but ${containers} keeps running there.`,
      other: `${node} is drained, but ${containers} keep running there.`,
    }),
    cause: t`A drain moves only tasks, not containers from \`docker run\` or \`docker compose\`.`,
    details: t`Nothing replaces such a container if its host goes down. Run it as a service to have Swarm move it.`,
    command: 'docker ps',
    host: node,
    remedy: t`To empty the node, run ${command} there.`,
  };
};
