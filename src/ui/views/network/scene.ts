/**
 * Builds the model that the Network view lays out: the nodes and their tasks, with the load balancers and addresses of
 * the service that the shown request is for.
 */
import type { RequestedDrawings } from '../../../course/format/page-parts.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { BalancerView, EndpointView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { type ShownRows, tilesByMachine } from '../parts/columns/node-tiles.ts';
import { type ColumnPlan, columnPlan } from '../parts/columns/plan.ts';
import { allServiceStyles } from '../parts/columns/service-styles.ts';
import type { Tile } from '../parts/tile.ts';
import { stepsThrough, withRouteStops } from '../parts/wiring/parties.ts';
import { type WiredNode, wiredNode } from '../parts/wiring/wired-node.ts';
import { isUnbalanced } from '../shared/backends/subject.ts';
import type { Subject } from './subject.ts';

export interface SceneNode extends WiredNode {
  balancer: BalancerView | undefined;
}

export interface NetworkScene extends ColumnPlan {
  nodes: SceneNode[];
  pending: Tile[];
  /** The name of the load balancers' network. */
  network: string;
  /** The containers that the request passes. */
  parties: ObjectRef[];
}

const addressOn = ({ interfaces }: EndpointView, network?: string): string | undefined =>
  interfaces.find(({ networkName }) => networkName === network)?.address;

export function sceneOf(
  snapshot: Snapshot,
  shown: ShownRows,
  subject: Subject,
  asked: RequestedDrawings = {},
): NetworkScene {
  const { drawn, serviceId, route } = subject;
  const { balancers = [], endpoints = [] } = snapshot.network ?? {};
  const steps = drawn?.story.steps ?? [];
  const plan = columnPlan(snapshot, shown.machines, asked);
  const styles = allServiceStyles(snapshot);
  const overlay = plan.networks.find(({ name }) => name === subject.network);
  const endpointOf = new Map(endpoints.map((one) => [one.container, one]));
  const isOfShownService = ({ serviceId: id, container }: Tile): boolean =>
    serviceId !== undefined && (id ?? endpointOf.get(container ?? '')?.service) === serviceId;
  // Hides the tasks' addresses for a published port, because its clients never see them.
  const hasAddresses = route ? route.via === 'vip' || route.via === 'direct' || route.via === 'none' : !subject.port;
  const tiles = tilesByMachine(snapshot, shown, styles, {
    detailsOf(_host, tile) {
      const endpoint = hasAddresses && isOfShownService(tile) && tile.canBeKilled && endpointOf.get(tile.container!);
      const text = endpoint && addressOn(endpoint, subject.network);
      return text ? [{ text }] : [];
    },
  });
  const nodes = plan.nodes.map((column): SceneNode => {
    const node = wiredNode(column, tiles.get(column.name) ?? [], plan, snapshot);
    const balancer = balancers.find(
      ({ machine, service, network }) => machine === node.name && service === serviceId && network === overlay?.id,
    );
    return {
      ...withRouteStops(node, steps, plan.networks, snapshot, styles),
      balancer: node.power ? balancer : undefined,
    };
  });
  const all = nodes.flatMap((node) => node.tiles);
  const parties = all.filter((tile) => stepsThrough(tile, steps).length > 0).map(({ ref }) => ref);
  return { ...plan, nodes, pending: tiles.get(null) ?? [], network: overlay?.name ?? '', parties };
}

/** Returns the DNS records of a service without a virtual IP: the addresses of all its tasks. */
export function dnsRecords(snapshot: Snapshot, { serviceId = '', network }: Subject): string[] {
  const endpoints = isUnbalanced(snapshot, serviceId) ? snapshot.network!.endpoints : [];
  return endpoints.flatMap((one) =>
    one.service === serviceId && one.binding === 'enabled' ? (addressOn(one, network) ?? []) : [],
  );
}
