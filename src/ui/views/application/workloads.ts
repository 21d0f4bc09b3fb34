/** Reads the services, standalone containers and networks of a snapshot in the form that the diagram needs. */

import { t } from '@lingui/core/macro';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { EndpointView } from '../../../protocol/network-view.ts';
import type { ContainerView, ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { machineNamed } from '../../state/rows.ts';
import { type ServiceStatus, serviceStatusIn } from '../../state/service-status.ts';
import { type HostedTile, tilesByWorkload } from './hosted-tiles.ts';
import { containersOf } from './link-status.ts';

/** A service or a standalone container. */
export interface WorkloadInfo {
  readonly ref: ObjectRef;
  readonly name: string;
  readonly stack: string | null;
  readonly image: string;
  readonly hueIndex: number;
  /** The number of containers that really run. After a failure, the managers may still count more. */
  readonly running: number;
  readonly tiles: readonly HostedTile[];
  /** The service's replica status. It is null for a standalone container. */
  readonly replicas: (ServiceStatus & { readonly desired: number }) | null;
  /** Names of the nodes that are known to run it. */
  readonly nodes: readonly string[];
  /** The ids of its networks, without the ingress network. */
  readonly networks: readonly string[];
  /** Its name and its aliases in lower case, as other containers may dial it. */
  readonly dnsNames: readonly string[];
  /** Volumes and bind mounts. */
  readonly mounts: NonNullable<ServiceView['mounts']>;
  readonly ports: EndpointView['ports'];
  /** It is the front end of the example voting app. */
  readonly takesVotes: boolean;
}

export interface NetworkInfo {
  readonly id: string;
  readonly name: string;
  readonly subnet: string;
  readonly stack: string | null;
  /** Its index among the networks, which chooses its colour and mark. */
  readonly position: number;
}

/** Returns the swarm's networks except ingress, then those that only containers know, such as user-defined bridges. */
export function networksOf({ networks = [], network }: Snapshot): Map<string, NetworkInfo> {
  const byId = new Map<string, NetworkInfo>();
  const add = (id: string, name: string, subnet: string, stack: string | null): void => {
    if (!byId.has(id)) byId.set(id, { id, name, subnet, stack, position: byId.size });
  };
  for (const { id, name, subnet, stack, ingress } of networks) if (!ingress) add(id, name, subnet, stack);
  // Overlays are taken from the containers only while no manager lists any network.
  for (const { interfaces } of network?.endpoints ?? [])
    for (const { kind, network: id, networkName } of interfaces) {
      const isUserBridge = kind === 'bridge' && networkName !== 'bridge';
      const isUnlistedOverlay = kind === 'overlay' && networks.length === 0 && networkName !== 'ingress';
      if (isUserBridge || isUnlistedOverlay) add(id, networkName, '', null);
    }
  return byId;
}

export function workloadsOf(snapshot: Snapshot, networks: ReadonlyMap<string, NetworkInfo>): WorkloadInfo[] {
  const known = (ids: readonly string[]): string[] => [...new Set(ids)].filter((id) => networks.has(id));
  const tilesOf = tilesByWorkload(snapshot);
  const services = snapshot.services.map((service): WorkloadInfo => {
    const { id, name, image, hueIndex, desired, completed, ports, networks: attached = [], mounts = [] } = service;
    const { hosts } = countsOf(snapshot, service);
    const tiles = tilesOf.get(id) ?? [];
    const drawn = tiles.filter(({ look }) => look === 'running' || look === 'stranded').length;
    const status = hasNoRunningManager(snapshot)
      ? statusWithoutManager(service, drawn)
      : serviceStatusIn(snapshot, service);
    return {
      ref: `service:${id}`,
      name,
      stack: service.stack ?? null,
      image,
      hueIndex,
      running: Math.max(drawn, completed === undefined ? status.count : 0),
      tiles,
      replicas: { ...status, desired },
      nodes: snapshot.machines.flatMap(({ name: host }) => (hosts.has(host) ? host : [])),
      networks: known(attached.map((network) => network.id)),
      dnsNames: [name, ...attached.flatMap(({ aliases }) => aliases)].map((one) => one.toLowerCase()),
      mounts: mounts.filter(({ type }) => type === 'volume' || type === 'bind'),
      ports: ports.filter(({ published }) => published > 0),
      takesVotes: isVotingApp(image, () => containersOf(id, snapshot)),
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
        tiles: tilesOf.get(id) ?? [],
        replicas: null,
        nodes: [machine.name],
        networks: known(interfaces.map(({ network }) => network)),
        dnsNames: [name, container.compose?.service ?? name].map((one) => one.toLowerCase()),
        mounts: volumes.map((volume) => ({ type: 'volume', source: volume.name, target: '' })),
        ports,
        takesVotes: isVotingApp(container.image, () => [container]),
      },
    ];
  });
  return [...services, ...containers];
}

/** Without a manager, nobody knows how many tasks should run. A service fails if it has lost all that it had. */
function statusWithoutManager(service: ServiceView, running: number): ServiceStatus {
  const summary = t`${running} running`;
  return {
    count: running,
    figure: String(running),
    note: running > 0 ? '' : t`No running task`,
    summary,
    isFailing: running === 0 && service.running > 0,
  };
}

const isStandalone = ({ service }: EndpointView): boolean => service === null;

/**
 * The voting app's own images are known by name. Another image that is named vote may be a retagged copy, or one that
 * gets a stand-in or serves the user's own page. Only a running container tells which.
 */
function isVotingApp(image: string, containers: () => readonly ContainerView[]): boolean {
  if (/(^|\/)(bretfisher|dockersamples)\/examplevotingapp_vote([:@]|$)/.test(image)) return true;
  if (!/(^|[/_-])vote([:@]|$)/.test(image)) return false;
  return containers().some(({ state, standIn, ownPage }) => state === 'running' && !standIn && !ownPage);
}

export const shareNetwork = (a: WorkloadInfo, b: WorkloadInfo): boolean =>
  a.networks.some((network) => b.networks.includes(network));

/**
 * Returns the workload that a caller most likely means by a name or a virtual IP. Among namesakes, one on a shared
 * network wins, then one of the same stack, then the one whose own name it is.
 */
export function resolveDialledHost(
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
