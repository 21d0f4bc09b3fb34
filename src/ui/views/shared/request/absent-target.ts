/**
 * Explains a closed port or an unknown name. A request records only that its target was absent, so these sentences
 * describe the present state, and name no cause once that state has changed.
 */

import { t } from '@lingui/core/macro';
import { serviceNamed } from '../../../../diagnosis/requests/route.ts';
import { containerTitle } from '../../../../diagnosis/words/names.ts';
import { dropDetailText } from '../../../../diagnosis/words/reasons.ts';
import type { EndpointView, FlowView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { machineNamed, nodeWithId } from '../../../state/rows.ts';
import { openPorts } from './published-ports.ts';

export function closedPortText(snapshot: Snapshot, node: string, { port, protocol }: FlowView['target']): string {
  const machine = machineNamed(snapshot, node);
  const unexplained = t`Nothing on ${node} listened on port ${port} at that time.`;
  const open = openPorts(snapshot.network).get(node);
  if (!machine?.power || open?.some((one) => one.port === port && one.protocol === protocol)) return unexplained;
  const published = snapshot.services
    .flatMap(({ name, ports }) => ports.map((one) => ({ ...one, service: name })))
    .find((one) => one.published === port && one.protocol === protocol);
  const isMember = nodeWithId(snapshot, machine.nodeId) !== undefined;
  if (!published && (isMember || (machine.swarm === 'inactive' && snapshot.nodes.length > 0)))
    return t`Nothing on ${node} listened on port ${port}, and no service publishes ${port}/${protocol}.`;
  if (machine.daemon !== 'running') return dropDetailText({ code: 'daemon-down', node });
  if (machine.swarm === 'locked') return t`${node} is locked, so it publishes no port of a service.`;
  const service = published?.service ?? '';
  if (published?.mode === 'host')
    return t`${service} publishes port ${port} in host mode, and ${node} runs no task with that port.`;
  if (published && !isMember)
    return t`${node} is not in the swarm of ${service}, so the routing mesh does not publish port ${port} there.`;
  const hasIngress = snapshot.network?.overlays.some((one) => one.machine === node && one.ingress);
  if (!hasIngress && machine.swarm !== 'inactive')
    return t`${node} has not joined the ingress network, so the routing mesh publishes no port there.`;
  return published
    ? t`${service} publishes port ${port}, but ${node} knows no running task with that port, so it is closed.`
    : unexplained;
}

export function unknownNameText(snapshot: Snapshot, flow: FlowView): string {
  const { origin } = flow;
  const { host } = flow.target;
  if (origin.kind !== 'container')
    return t`The name ${host} was not found. Service names resolve only in containers on the same network.`;
  const endpoints = snapshot.network?.endpoints ?? [];
  const sender = endpoints.find(({ container }) => container === origin.container);
  const owner = serviceNamed(snapshot, flow);
  // First the cases in which no service has that name, or the client is gone.
  if (!owner && snapshot.services.some(({ name }) => name === host.replace(/\.\d+$/, '')))
    return t`The name ${host} was not found. By default, a task's short name is no DNS name; use that of its service.`;
  if (!owner && host.includes('.') && sender && isInternalOnly(sender))
    return t`The name ${host} was not found. The client is only on internal networks, and has no route to the outside.`;
  if (!owner && snapshot.quorum)
    return t`The name ${host} was not found, and no service has that name now. The name of a container or an alias resolves only on a shared user-defined network, and while the container runs.`;
  if (!sender || !owner)
    return t`The name ${host} was not found. A service's name resolves only on a shared network, and while one of its tasks runs.`;
  // Both ends are known, so the cause lies in the service's tasks or in their networks.
  const client = containerTitle({ container: sender.name, machine: sender.machine });
  const service = owner.name;
  const node = origin.machine;
  const servers = endpoints.filter((one) => one.service === owner.id);
  if (servers.length === 0) return t`No container of ${service} is running, and without one it has no DNS name.`;
  const clientOverlays = overlaysOf(snapshot, [sender]);
  const serviceOverlays = overlaysOf(snapshot, servers);
  const network = clientOverlays.find((name) => serviceOverlays.includes(name));
  if (network && !servers.some(({ binding }) => binding === 'enabled'))
    return t`The tasks of ${service} are still starting or being stopped, so it has no DNS name.`;
  if (network)
    return t`The name ${host} was not found at that time. It resolves only while ${client} shares a network with ${service}, and ${node} knows a running task through gossip.`;
  const clientNetworks = clientOverlays.join(', ');
  const serviceNetworks = serviceOverlays.join(', ');
  if (serviceOverlays.length === 0)
    return t`The tasks of ${service} are on no network on which ${client} could look them up.`;
  return clientOverlays.length === 0
    ? t`${service} is on ${serviceNetworks}, but ${client} is on no overlay network with DNS names. Names resolve only within a shared network.`
    : t`${service} is on ${serviceNetworks}, but ${client} is on ${clientNetworks}. Names resolve only within a shared network.`;
}

/** Returns true if all its networks are internal. Any other overlay adds an interface on the gateway bridge. */
const isInternalOnly = ({ interfaces }: EndpointView): boolean =>
  interfaces.length > 0 && interfaces.every(({ kind }) => kind === 'overlay');

/** Leaves out the ingress network, which has no DNS names. */
function overlaysOf({ networks }: Snapshot, endpoints: readonly EndpointView[]): string[] {
  const ingress = networks?.find((one) => one.ingress)?.id;
  const devices = endpoints
    .flatMap(({ interfaces }) => interfaces)
    .filter(({ kind, network }) => kind === 'overlay' && network !== ingress);
  return [...new Set(devices.map(({ networkName }) => networkName))];
}
