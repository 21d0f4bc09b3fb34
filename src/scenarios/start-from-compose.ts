/** A compose file that was pasted: three managers and two workers with the file in every home; the page types what deploys it. */
import { t } from '@lingui/core/macro';
import type { Start } from '../protocol/start.ts';
import { hostsNamed } from './starts.ts';

const FILE = 'pasted.yml';

/** What is typed on the first manager once the swarm stands. */
export const deployCommand = `docker stack deploy -c ${FILE} pasted`;

/** Null: this is no compose file. */
export function startFromCompose(text: string): Start | null {
  if (text.length > 500_000 || !/^services:\s*$/m.test(text)) return null;
  return {
    name: 'pasted',
    title: t`A stack of your own`,
    seed: 41,
    profile: 'docker',
    hosts: hostsNamed(5),
    managers: 3,
    workers: 2,
    services: [],
    files: { [FILE]: text },
  };
}
