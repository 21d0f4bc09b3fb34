/** Fetches object names from the daemon for Tab completion. An error or an unreachable daemon gives no candidates. */
import type {
  Config,
  ContainerSummary,
  ImageSummary,
  Network,
  Node,
  Secret,
  Service,
  Task,
  VolumeList,
} from '../../docker/engine-api.ts';
import { describeError } from './client.ts';
import type { CompleteWord, CompletionContext } from './command.ts';

/** Names of nodes, and `self`. */
export const completeNodes: CompleteWord = ({ api }) =>
  quietly(async () => {
    const nodes = await api.get<Node[]>('/nodes');
    return [...nodes.map((node) => node.Description.Hostname ?? node.ID), 'self'];
  });

/** Names of services. */
export const completeServices: CompleteWord = ({ api }) =>
  quietly(async () => (await api.get<Service[]>('/services')).map((service) => service.Spec.Name ?? service.ID));

/** Names of secrets. */
export const completeSecrets: CompleteWord = ({ api }) =>
  quietly(async () => (await api.get<Secret[]>('/secrets')).map((secret) => secret.Spec.Name ?? secret.ID));

/** Names of configs. */
export const completeConfigs: CompleteWord = ({ api }) =>
  quietly(async () => (await api.get<Config[]>('/configs')).map((config) => config.Spec.Name ?? config.ID));

/** Names of networks. */
export const completeNetworks: CompleteWord = ({ api }) =>
  quietly(async () => (await api.get<Network[]>('/networks')).map((network) => network.Name));

/** Names of the networks that the command's service or container may join. */
export const completeJoinableNetworks: CompleteWord = ({ api, path }) =>
  quietly(async () => {
    const accepts = ({ Name, Scope, Ingress, Attachable }: Network): boolean =>
      path.startsWith('service')
        ? (Scope === 'swarm' && !Ingress) || Name === 'bridge' || Name === 'host'
        : Scope !== 'swarm' || Attachable;
    return (await api.get<Network[]>('/networks')).filter(accepts).map((network) => network.Name);
  });

/** Names of running containers. */
export const completeContainers: CompleteWord = (context) => containerNames(context, {});

/** Names of all containers. */
export const completeAllContainers: CompleteWord = (context) => containerNames(context, { all: '1' });

/** Names of volumes. */
export const completeVolumes: CompleteWord = ({ api }) =>
  quietly(async () => ((await api.get<VolumeList>('/volumes')).Volumes ?? []).map((volume) => volume.Name));

/** Completes task IDs only from a typed prefix, because the full list is of no use. */
export const completeTasks: CompleteWord = ({ api, current }) =>
  quietly(async () => (/^[0-9a-z]{2,}$/.test(current) ? (await api.get<Task[]>('/tasks')).map(({ ID }) => ID) : []));

/** Names of files. */
export const completeFiles: CompleteWord = async ({ files, current }) => files(current);

/** Uses one completer per argument, and the last one for all remaining arguments. */
export function completeInOrder(...kinds: CompleteWord[]): CompleteWord {
  return async (context) => (kinds[context.position] ?? kinds.at(-1)!)(context);
}

export const completeNothing: CompleteWord = async () => [];

/** Several kinds at once. */
export function completeAnyOf(...kinds: CompleteWord[]): CompleteWord {
  return async (context) => (await Promise.all(kinds.map((kind) => kind(context)))).flat();
}

function containerNames({ api, current }: CompletionContext, query: Record<string, string>): Promise<string[]> {
  return quietly(async () => {
    const containers = await api.get<ContainerSummary[]>('/containers/json', query);
    const names = containers.map((container) => (container.Names[0] ?? container.Id).replace(/^\//, ''));
    return /^[0-9a-f]{2,}$/.test(current) ? [...names, ...containers.map(({ Id }) => Id.slice(0, 12))] : names;
  });
}

/** Returns no candidates if the request fails. */
export async function quietly(ask: () => Promise<string[]>): Promise<string[]> {
  try {
    return await ask();
  } catch (error) {
    if (describeError(error) === null) throw error;
    return [];
  }
}

/** Names of the images that the host has. */
export const completeImages: CompleteWord = ({ api }) =>
  quietly(async () => (await api.get<ImageSummary[]>('/images/json')).flatMap((image) => image.RepoTags ?? []));
