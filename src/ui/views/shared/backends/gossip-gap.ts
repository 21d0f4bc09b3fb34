/**
 * Compares each node's load balancers with the containers that really exist. A node learns of an endpoint through
 * gossip some time after it appears or disappears; until then its load balancer lacks the task, or lists one that is
 * gone. That difference is the gap.
 */
import { cached } from '../../../../lib/cached.ts';
import type { BalancerView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';

export interface GossipGap {
  balancer: BalancerView;
  /** Endpoints that still get connections although their container is gone. */
  stale: ReadonlySet<string>;
  /** Ids of tasks that accept connections but get none from this node. */
  missing: readonly string[];
}

/** Caches the last result: every load balancer on screen asks for it, and most snapshots change none of its inputs. */
let lastResult: { from: readonly unknown[]; gaps: Map<string, GossipGap> } | null = null;

/** Gaps by `BalancerView.key`; load balancers that are up to date are not listed. */
export function gapsOf(snapshot: Snapshot): ReadonlyMap<string, GossipGap> {
  const { machines, network } = snapshot;
  const from = [machines, network?.balancers, network?.endpoints];
  if (!lastResult || from.some((part, index) => part !== lastResult!.from[index]))
    lastResult = { from, gaps: findGaps(snapshot) };
  return lastResult.gaps;
}

function findGaps(snapshot: Snapshot): Map<string, GossipGap> {
  const { network } = snapshot;
  const gaps = new Map<string, GossipGap>();
  if (!network) return gaps;
  const powered = new Set(snapshot.machines.filter(({ power }) => power).map(({ name }) => name));
  // Collects the tasks that have a container, and the ready ones by network and service.
  const present = new Set<string>();
  const readyTasks = new Map<string, string[]>();
  for (const { task, service, machine, binding, interfaces } of network.endpoints) {
    if (task === null || service === null || !powered.has(machine)) continue;
    present.add(task);
    if (binding !== 'enabled') continue;
    for (const { kind, network: on } of interfaces) {
      if (kind !== 'overlay') continue;
      const key = `${on} ${service}`;
      const ready = readyTasks.get(key);
      if (ready) ready.push(task);
      else readyTasks.set(key, [task]);
    }
  }
  // Compares each list of backends only once, because nodes that know the same backends share one list.
  const byList = new WeakMap<BalancerView['destinations'], Omit<GossipGap, 'balancer'>>();
  for (const balancer of network.balancers) {
    if (!powered.has(balancer.machine)) continue;
    const gap = cached(byList, balancer.destinations, (destinations) => {
      const stale = destinations.filter(({ task, weight }) => weight > 0 && task !== null && !present.has(task));
      const listed = new Set(destinations.map(({ task }) => task));
      const missing = (readyTasks.get(`${balancer.network} ${balancer.service}`) ?? []).filter(
        (task) => !listed.has(task),
      );
      return { stale: new Set(stale.map(({ endpoint }) => endpoint)), missing };
    });
    if (gap.stale.size + gap.missing.length > 0) gaps.set(balancer.key, { balancer, ...gap });
  }
  return gaps;
}
