/** Reads the services, standalone containers and networks of a snapshot in the form that the diagram needs. */
import type { ObjectRef } from '../../../protocol/events.ts';
import type { EndpointView } from '../../../protocol/network-view.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { heldText } from '../../state/held-data.ts';
import { machineNamed, taskWithId } from '../../state/rows.ts';
import { hostsRunning, taskCounts } from '../../state/running-count.ts';
import { missingTasks, type ServiceStatus, statusIn } from '../../state/service-status.ts';
import { subjectServices } from '../canvas/story-tasks.ts';
import { type TaskNews, taskNews } from './task-news.ts';

/** A service or a standalone container. */
export interface WorkloadInfo {
  readonly ref: ObjectRef;
  readonly name: string;
  readonly stack: string | null;
  readonly image: string;
  readonly hueIndex: number;
  /** Containers that really run; after a failure the managers may still count more. */
  readonly running: number;
  /** Tasks that should run are missing or unconfirmed. */
  readonly isShort: boolean;
  /** Replaces the list of nodes: tasks are missing, out of contact or completed. May be empty. */
  readonly note: string;
  /** Set if the current story is about it. */
  readonly news?: readonly TaskNews[] | undefined;
  /** Null for a standalone container. */
  readonly replicas: (ServiceStatus & { readonly desired: number }) | null;
  /** Names of the nodes that are known to run it. */
  readonly nodes: readonly string[];
  /** Ids, without the ingress network. */
  readonly networks: readonly string[];
  /** Its name and its aliases in lower case, as other containers may dial it. */
  readonly dnsNames: readonly string[];
  /** The data in each of its containers, such as `41 rows`. May be empty. */
  readonly held: string;
  /** Its requests take CPU time. */
  readonly hasCost?: boolean;
  /** Volumes and bind mounts. */
  readonly mounts: NonNullable<ServiceView['mounts']>;
  readonly ports: EndpointView['ports'];
}

export interface NetworkInfo {
  readonly id: string;
  readonly name: string;
  readonly subnet: string;
  readonly stack: string | null;
  /** Chooses its colour. */
  readonly position: number;
}

/** Returns the swarm's networks except ingress, then the user-defined bridges of standalone containers. */
export function networksOf({ networks = [], network }: Snapshot): Map<string, NetworkInfo> {
  const found = new Map<string, NetworkInfo>();
  const add = (id: string, name: string, subnet: string, stack: string | null): void => {
    if (!found.has(id)) found.set(id, { id, name, subnet, stack, position: found.size });
  };
  for (const { id, name, subnet, stack, ingress } of networks) if (!ingress) add(id, name, subnet, stack);
  for (const { interfaces } of network?.endpoints.filter(isStandalone) ?? [])
    for (const { kind, network: id, networkName } of interfaces)
      if (kind === 'bridge' && networkName !== 'bridge') add(id, networkName, '', null);
  return found;
}

export function workloadsOf(snapshot: Snapshot, networks: ReadonlyMap<string, NetworkInfo>): WorkloadInfo[] {
  const known = (ids: readonly string[]): string[] => [...new Set(ids)].filter((id) => networks.has(id));
  const held = heldByService(snapshot);
  const costly = new Set(snapshot.taskLoads?.map(({ service, container }) => service ?? container));
  const subjects = subjectServices(snapshot);
  const services = snapshot.services.map((service): WorkloadInfo => {
    const { id, name, image, hueIndex, desired, completed, ports, networks: attached = [], mounts = [] } = service;
    const counts = taskCounts(snapshot, service);
    const { running, old, unconfirmed, finished } = counts;
    const status = statusIn(snapshot, service);
    const isJob = completed !== undefined;
    const isShort = !isJob && (missingTasks(service, counts) > 0 || unconfirmed > 0);
    const hasNote =
      !isJob && ((isShort && (running < service.running || old + unconfirmed > 0)) || (finished > 0 && running === 0));
    return {
      ref: `service:${id}`,
      name,
      stack: service.stack ?? null,
      image,
      hueIndex,
      running: running + old,
      isShort,
      note: hasNote ? status.note : '',
      news: subjects.includes(id) || (old > 0 && isShort) ? taskNews(snapshot, id) : undefined,
      replicas: { ...status, desired },
      nodes: hostsRunning(snapshot, service),
      networks: known(attached.map((network) => network.id)),
      dnsNames: [name, ...attached.flatMap(({ aliases }) => aliases)].map((one) => one.toLowerCase()),
      held: held.get(id)?.join(', ') ?? '',
      hasCost: costly.has(id),
      mounts: mounts.filter(({ type }) => type === 'volume' || type === 'bind'),
      ports: ports.filter(({ published }) => published > 0),
    };
  });
  const containers = (snapshot.network?.endpoints.filter(isStandalone) ?? []).flatMap((endpoint): WorkloadInfo[] => {
    const { container: id, name, ports, interfaces } = endpoint;
    const machine = machineNamed(snapshot, endpoint.machine);
    const container = machine?.containers.find((one) => one.id === id);
    if (!machine?.power || !container) return [];
    const volumes = machine.volumes?.filter((volume) => !volume.anonymous && volume.containers.includes(id)) ?? [];
    return [
      {
        ref: `container:${id}`,
        name,
        stack: null,
        image: container.image,
        hueIndex: NO_SERVICE,
        running: 1,
        isShort: false,
        note: '',
        replicas: null,
        nodes: [machine.name],
        networks: known(interfaces.map(({ network }) => network)),
        dnsNames: [name, container.compose?.service ?? name].map((one) => one.toLowerCase()),
        held: container.holds ? heldText(container.holds) : '',
        hasCost: costly.has(id),
        mounts: volumes.map((volume) => ({ type: 'volume', source: volume.name, target: '' })),
        ports,
      },
    ];
  });
  return [...services, ...containers];
}

/** Replicas do not share their data, so their counts are not added up. */
function heldByService(snapshot: Snapshot): Map<string, string[]> {
  const held = new Map<string, string[]>();
  for (const { power, containers } of snapshot.machines)
    for (const { holds, taskId } of power ? containers : []) {
      const service = holds && taskWithId(snapshot, taskId)?.serviceId;
      if (service) held.set(service, [...(held.get(service) ?? []), heldText(holds)]);
    }
  return held;
}

const isStandalone = ({ service }: EndpointView): boolean => service === null;

/** Returns true for the front end of the example voting app, by the same rule as the engine's catalogue of images. */
export const takesVotes = ({ image }: WorkloadInfo): boolean => /(^|[/_-])vote([:@]|$)/.test(image);

export const shareNetwork = (a: WorkloadInfo, b: WorkloadInfo): boolean =>
  a.networks.some((network) => b.networks.includes(network));

/** Returns the workload that a caller most likely means by a name or a virtual IP. */
export function dialledBy(
  from: WorkloadInfo,
  host: string,
  all: readonly WorkloadInfo[],
  { network }: Snapshot,
): WorkloadInfo | null {
  const name = host.toLowerCase().replace(/^tasks\./, '');
  const named = all.filter(({ dnsNames }) => dnsNames.includes(name));
  const owner = network?.balancers.find(({ virtualIp }) => virtualIp === host)?.service;
  return (
    named.find((one) => shareNetwork(one, from)) ??
    named.find(({ stack }) => stack === from.stack) ??
    named.find((one) => one.name.toLowerCase() === name) ??
    (named.length === 1 ? named[0] : undefined) ??
    all.find(({ ref }) => ref === `service:${owner}`) ??
    null
  );
}
