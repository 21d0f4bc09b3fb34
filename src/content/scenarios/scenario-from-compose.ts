/** The scenario for a pasted Compose file: three managers and two workers, with the file in every home directory. */
import { t } from '@lingui/core/macro';
import type { Start } from '../../protocol/start.ts';
import { hostsNamed } from './scenarios.ts';

const FILE = 'pasted.yml';

/** The page runs this on the first manager once the swarm is up. */
export const deployCommand = `docker stack deploy -c ${FILE} pasted`;

/** Returns null if the text is not a Compose file. */
export function scenarioFromCompose(text: string): Start | null {
  if (text.length > 500_000 || !/^services:\s*$/m.test(text)) return null;
  return {
    name: 'pasted',
    title: t`Imported stack`,
    seed: 41,
    profile: 'docker',
    hosts: hostsNamed(5),
    managers: 3,
    workers: 2,
    services: [],
    files: { [FILE]: text },
  };
}
