/**
 * Converts between a load balancer and its "subject", the text `[SERVICE [NODE [NETWORK_ID]]]` by which lessons name
 * it. For example, `web node2` is the load balancer for the service `web` on `node2`.
 */
import type { BalancerView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { balancedRequestsOf } from './balanced-requests.ts';

/** Identifies a load balancer, even while it has no backends and the node therefore has no IPVS service for it. */
export type BalancerId = Pick<BalancerView, 'name' | 'service' | 'machine' | 'network'>;

export const subjectOf = ({ name, machine, network }: Omit<BalancerId, 'service'>): string =>
  `${name} ${machine} ${network}`;

/** Returns true if the service uses DNS round robin: its tasks are registered, but no node balances them. */
export const isUnbalanced = ({ network }: Snapshot, service: string): boolean =>
  network?.endpoints.some((one) => one.service === service && one.binding === 'enabled') === true &&
  !network.balancers.some((one) => one.service === service);

/** Returns the subject's load balancer, or null. The user's latest request decides what the subject omits. */
export function findBalancer(snapshot: Snapshot, subject: string): BalancerId | null {
  if (!snapshot.network) return null;
  const { balancers, overlays } = snapshot.network;
  const [name, machine, network] = subject.trim().split(/\s+/);
  const matchesLocation = (row: Pick<BalancerId, 'machine' | 'network'>): boolean =>
    (!machine || row.machine === machine) && (!network || row.network === network);
  const matches = balancers.filter((one) => (!name || one.name === name) && matchesLocation(one));
  const call = balancedRequestsOf(snapshot).findLast((one) => (name ? one.service === name : !one.isNested));
  // The one that the latest request used comes first, then one with a published port.
  const best =
    matches.find(({ key }) => key === call?.balancer) ?? matches.find(({ ports }) => ports.length > 0) ?? matches[0];
  if (best) return { name: best.name, service: best.service, machine: best.machine, network: best.network };

  // No node has backends for it, so this names the load balancer that it would have.
  const service = snapshot.services.find((one) => !name || one.name === name);
  if (!service || isUnbalanced(snapshot, service.id)) return null;
  const isPublished = service.ports.some(({ mode }) => mode === 'ingress');
  const overlay = overlays.find(
    (one) =>
      matchesLocation(one) && (one.ingress ? isPublished : service.networks?.some(({ id }) => id === one.network)),
  );
  return overlay
    ? { name: service.name, service: service.id, machine: overlay.machine, network: overlay.network }
    : null;
}
