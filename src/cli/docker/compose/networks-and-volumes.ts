/**
 * Creates a project's networks and volumes before its containers, and removes them afterwards.
 * Source: `compose: pkg/compose/create.go` (`ensureNetwork`, `ensureVolume`), `down.go`.
 * Simplified: an existing volume is kept even if its configuration changed. Compose offers to recreate it.
 */

import type { Info, Network, Volume } from '../../../docker/engine-api.ts';
import { sha256 } from '../../../lib/sha256.ts';
import { jsonOf } from '../../compose/project/print-project.ts';
import type { NetworkConfig, VolumeConfig } from '../../compose/project/project.ts';
import { networksShape, volumesShape } from '../../compose/project/project.ts';
import { ApiError, CommandFailure, filtersQuery, forStep, isNotFound } from '../client.ts';
import { containersOf } from './containers.ts';
import { composeLabels, composeVersion } from './labels.ts';
import type { Operation } from './operation.ts';
import { stopContainer } from './stop-and-remove.ts';

/** Creates the missing networks. Returns each network's ID by its key in the Compose file. */
export async function ensureNetworks(operation: Operation): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>();
  for (const [key, network] of operation.project.networks)
    ids.set(
      key,
      network.external.external ? await externalNetwork(operation, network) : await ownNetwork(operation, key, network),
    );
  return ids;
}

async function findNetwork({ api }: Operation, name: string): Promise<Network | undefined> {
  const networks = await api.get<Network[]>('/networks', { filters: filtersQuery({ name: [name] }) });
  return networks.find(({ Name }) => Name === name);
}

/** A placeholder ID for a swarm network that this host has not instantiated yet. */
export const NOT_ON_THIS_NODE = 'swarm';

async function externalNetwork(operation: Operation, { name }: NetworkConfig): Promise<string> {
  const found = await findNetwork(operation, name);
  if (found) return found.Id;
  const { Swarm } = await operation.api.get<Info>('/info');
  if (Swarm?.LocalNodeState === 'active') return NOT_ON_THIS_NODE;
  throw new CommandFailure(`network ${name} declared as external, but could not be found`);
}

/** Returns the ID of a network that Compose manages. Creates it if it is missing or its configuration changed. */
async function ownNetwork(operation: Operation, key: string, network: NetworkConfig): Promise<string> {
  const { api, progress, project, warn } = operation;
  const { name, driver, driver_opts, internal, attachable, labels, ipam } = network;
  const hash = hashOf(networksShape.print(new Map([[key, network]])));
  const existing = await findNetwork(operation, name);
  if (existing) {
    // Reuses the network unless its labels show that it has another key or an outdated configuration.
    const owner = existing.Labels?.[composeLabels.project];
    if (owner !== project.name)
      warn(
        `a network with name ${name} exists but was not created ${owner === undefined ? 'by compose' : `for project "${project.name}"`}.\nSet \`external: true\` to use an existing network`,
      );
    const storedKey = existing.Labels?.[composeLabels.network] ?? '';
    if (storedKey !== key)
      throw new CommandFailure(
        `network ${name} was found but has incorrect label ${composeLabels.network} set to "${storedKey}" (expected: "${key}")`,
      );
    const storedHash = existing.Labels?.[composeLabels.configHash] ?? '';
    if (storedHash === '' || storedHash === hash) return existing.Id;
    await removeDiverged(operation, key, existing);
  }
  const line = { id: `Network ${name}` };
  progress.event({ ...line, status: 'working', statusText: 'Creating' });
  const body = {
    Name: name,
    Driver: driver,
    Internal: internal,
    Attachable: attachable,
    Options: Object.fromEntries(driver_opts ?? []),
    ...((ipam.driver !== '' || ipam.config?.length) && {
      IPAM: {
        Driver: ipam.driver || 'default',
        Config: (ipam.config ?? []).map(({ subnet, gateway, ip_range }) => ({
          ...(subnet && { Subnet: subnet }),
          ...(gateway && { Gateway: gateway }),
          ...(ip_range && { IPRange: ip_range }),
        })),
      },
    }),
    Labels: { ...Object.fromEntries(labels ?? []), ...ownLabels(operation, composeLabels.network, key, hash) },
  };
  try {
    const { Id } = await forStep(
      `failed to create network ${name}`,
      api.post<{ Id: string }>('/networks/create', { body }),
    );
    progress.event({ ...line, status: 'done', statusText: 'Created' });
    return Id;
  } catch (error) {
    progress.event({ ...line, status: 'error', statusText: 'Error' });
    throw error;
  }
}

/** Removes a network whose configuration changed. Its containers are stopped and later recreated on the new network. */
async function removeDiverged(operation: Operation, key: string, { Id, Name }: Network): Promise<void> {
  const services = [...operation.project.services]
    .filter(([, { networks }]) => networks?.has(key))
    .map(([name]) => name);
  const containers = await containersOf(operation.api, operation.project.name, { services });
  await Promise.all(containers.map((container) => stopContainer(operation, container, null)));
  await operation.api.delete(`/networks/${Id}`);
  operation.progress.event({ id: `Network ${Name}`, status: 'done', statusText: 'Removed' });
}

function ownLabels({ project }: Operation, kind: string, key: string, hash: string): Record<string, string> {
  return {
    [composeLabels.configHash]: hash,
    [kind]: key,
    [composeLabels.project]: project.name,
    [composeLabels.version]: composeVersion,
  };
}

/** Hashes a configuration so that changes can be detected. */
export function hashOf(printed: Parameters<typeof jsonOf>[0]): string {
  return sha256(JSON.stringify(jsonOf(printed)));
}

export async function ensureVolumes(operation: Operation): Promise<void> {
  for (const [key, volume] of operation.project.volumes) await ensureVolume(operation, key, volume);
}

async function ensureVolume(operation: Operation, key: string, volume: VolumeConfig): Promise<void> {
  const { api, progress, project, warn } = operation;
  const { name, driver, driver_opts, external, labels } = volume;
  try {
    const { Labels } = await api.get<Volume>(`/volumes/${name}`);
    if (external.external) return;
    const owner = Labels?.[composeLabels.project];
    if (owner === undefined)
      warn(
        `volume "${name}" already exists but was not created by Docker Compose. Use \`external: true\` to use an existing volume`,
      );
    else if (owner !== project.name)
      warn(
        `volume "${name}" already exists but was created for project "${owner}" (expected "${project.name}"). Use \`external: true\` to use an existing volume`,
      );
    return;
  } catch (error) {
    if (!isNotFound(error)) throw error;
    if (external.external) throw new CommandFailure(`external volume "${name}" not found`);
  }
  const line = { id: `Volume "${name}"` };
  progress.event({ ...line, status: 'working', statusText: 'Creating' });
  const hash = hashOf(volumesShape.print(new Map([[key, volume]])));
  const body = {
    Name: name,
    Driver: driver,
    DriverOpts: Object.fromEntries(driver_opts ?? []),
    Labels: { ...Object.fromEntries(labels ?? []), ...ownLabels(operation, composeLabels.volume, key, hash) },
  };
  await api.post('/volumes/create', { body });
  progress.event({ ...line, status: 'done', statusText: 'Created' });
}

/** Removes one of the project's networks unless it is in use. Returns false if it does not exist. */
export async function removeNetwork(
  { api, progress, project }: Operation,
  key: string,
  name: string,
): Promise<boolean> {
  const label = [`${composeLabels.project}=${project.name}`, `${composeLabels.network}=${key}`];
  const networks = await api.get<Network[]>('/networks', { filters: filtersQuery({ label }) });
  const found = networks.find(({ Name }) => Name === name);
  if (!found) return false;
  const line = { id: `Network ${name}` };
  progress.event({ ...line, status: 'working', statusText: 'Removing' });
  const { Containers } = await api.get<Network>(`/networks/${found.Id}`);
  if (Object.keys(Containers ?? {}).length > 0) {
    progress.event({ ...line, status: 'warning', statusText: 'Resource is still in use' });
    return true;
  }
  await forStep(`failed to remove network ${name}`, api.delete(`/networks/${found.Id}`));
  progress.event({ ...line, status: 'done', statusText: 'Removed' });
  return true;
}

/** Deletes the object at an API path unless it is in use. */
export async function removeUnlessUsed({ api, progress }: Operation, id: string, path: string): Promise<void> {
  progress.event({ id, status: 'working', statusText: 'Removing' });
  try {
    await api.delete(path);
    progress.event({ id, status: 'done', statusText: 'Removed' });
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.status === 409) progress.event({ id, status: 'warning', statusText: 'Resource is still in use' });
    else if (error.status === 404)
      progress.event({ id, status: 'done', statusText: 'Warning: No resource found to remove' });
    else throw error;
  }
}
