/** Compares a deployed stack file with the services that the swarm has now. */
import { t } from '@lingui/core/macro';
import type { CommandsView, DeployedFile } from '../../../../protocol/command-report.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { withoutStack } from '../../shared/short-names.ts';

export interface FileEntry {
  name: string;
  image?: string;
  replicas?: number;
  /** How the swarm differs from the file. */
  drift?: string;
  /** The change that the deployment made. */
  applied?: string;
}

/** Empty once the stack is removed. */
export function fileEntries(file: DeployedFile, services: readonly ServiceView[]): FileEntry[] {
  const live = new Map(services.filter(({ stack }) => stack === file.stack).map((one) => [withoutStack(one), one]));
  if (live.size === 0) return [];
  const entries = file.services.map(({ name, replicas, before }): FileEntry => {
    const service = live.get(name);
    if (!service) return { name, replicas, drift: t`not in the swarm` };
    const { desired, labels } = service;
    const entry = { name, replicas, image: labels?.['com.docker.stack.image'] };
    if (replicas === undefined) return entry;
    if (desired !== replicas) return { ...entry, drift: t`${desired} in the swarm` };
    return before === undefined || before === replicas
      ? entry
      : { ...entry, applied: t`File applied: ${before} → ${replicas}` };
  });
  const unlisted = [...live.keys()].filter((name) => !entries.some((entry) => entry.name === name));
  return [...entries, ...unlisted.map((name) => ({ name, drift: t`only in the swarm` }))];
}

/** Returns the keys of a service's definition that its deployment has left out. */
export function ignoredKeys({ file, deployed }: CommandsView, name: string): string[] {
  const { ignored = [], dependsOn = [] } = deployed.find((one) => one.name === `${file?.stack}_${name}`) ?? {};
  return [...ignored, ...(dependsOn.length > 0 ? ['depends_on'] : [])];
}
