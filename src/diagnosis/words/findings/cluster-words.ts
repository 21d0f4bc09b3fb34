/** The sentences about the managers that several findings or stories share. */
import { plural, t } from '@lingui/core/macro';
import { sentences } from './words.ts';

export const FORCE_NEW_CLUSTER = 'docker swarm init --force-new-cluster';

export function lastResort(hasAutolock = false): string {
  const command = FORCE_NEW_CLUSTER;
  return hasAutolock
    ? t`With autolock on, ${command} fails.`
    : t`If they are gone for good, run ${command} on a manager that is left.`;
}

export const informedRemedy = (hasAutolock = false): string =>
  sentences(t`Bring back a manager that knows of the change.`, lastResort(hasAutolock));

export const restoreBackup = (): string =>
  t`Restore a backup of a manager's /var/lib/docker/swarm while its daemon is stopped, and start that again. Without one, create a new swarm, and have the workers leave the old one and join it.`;

export function keepRunning(containers: number | null): string {
  return containers
    ? plural(containers, { one: '# container keeps running.', other: '# containers keep running.' })
    : '';
}
