/** Returns short display names for the containers, addresses and network stages that a request passes. */

import { t } from '@lingui/core/macro';
import type { FlowView, Hop, PacketStage } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { nameOf, withoutIds } from '../../protocol/task-slot.ts';

export const addressOf = (endpoint: string): string => endpoint.replace(/:\d+$/, '');
export const portOf = (endpoint: string): string => /:(\d+)$/.exec(endpoint)?.[1] ?? '';

/** Falls back to the short id once the container and its task are forgotten. */
export function containerName({ network, tasks, machines }: Snapshot, container: string): string {
  const endpoint = network?.endpoints.find((one) => one.container === container);
  if (endpoint) return withoutIds(endpoint.name);
  const task = tasks.find(({ containerId }) => containerId === container);
  if (task) return nameOf(task);
  const stopped = machines.flatMap(({ containers }) => containers).find(({ id }) => id === container);
  return stopped ? withoutIds(stopped.name) : container.slice(0, 12);
}

export function targetName({ target }: Pick<FlowView, 'target'>): string {
  const { host, port, protocol } = target;
  if (protocol === 'icmp') return `ping ${host}`;
  return `${host}:${port}${protocol === 'udp' ? '/udp' : ''}`;
}

/** The node that a hop happened on. */
export const nodeName = (hop: Pick<Hop, 'machine'>): string => hop.machine || t`outside`;

const deviceNames: Partial<Record<PacketStage, string>> = {
  resolver: 'DNS',
  lb: 'VIP',
  ipvs: 'IPVS',
  snat: 'SNAT',
  bridge: 'br0',
  vxlan: 'vxlan0',
};

/** The stage of a hop. Devices, tables and namespaces keep their Linux names in every language. */
export function stageName(stage: PacketStage): string {
  if (stage === 'client') return t`client`;
  if (stage === 'wire') return t`network`;
  if (stage === 'task') return t`container`;
  if (stage === 'app') return t`process`;
  return deviceNames[stage] ?? stage;
}
