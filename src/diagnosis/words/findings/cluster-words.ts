/** User-facing sentences about managers and the quorum, shared by several findings and stories. */

import { t } from '@lingui/core/macro';

export const forceNewClusterAdvice = (hasAutolock = false): string =>
  hasAutolock
    ? t`With autolock on, \`docker swarm init --force-new-cluster\` fails.`
    : t`If they are gone for good, run \`docker swarm init --force-new-cluster\` on a manager that is left.`;

export const restoreBackupAdvice = (): string =>
  t`Restore a backup of a manager's /var/lib/docker/swarm while its daemon is stopped, and start that again. Without one, create a new swarm, and have the workers leave the old one and join it.`;

export const containersKeepRunningText = (): string => t`Running containers go on, but nothing is changed or replaced.`;

export const threeManagersAdvice = (): string => t`Run three managers, so that a majority is left when one fails.`;
