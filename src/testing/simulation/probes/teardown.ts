/**
 * Ends a run by removing everything that users created. Nothing may remain: no task, container, allocated address or
 * port, gossip row, secret on a disk, or pending request.
 */
import { visibleRows } from '../../invariants/network-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';

const SECOND = 1_000_000;
/** Stopping takes up to the grace period, and gossip spreads the removals soon afterwards. */
const LONGEST = 75 * SECOND;

/** Removes services first, because objects that they use cannot be removed before them. */
export function tearDown(run: RunContext): void {
  const { tables } = run.history;
  for (const { id } of tables.service.values()) run.onManager({ op: 'service rm', service: id });
  const until = run.cluster.now + LONGEST;
  let left = whatIsLeft(run);
  while (left !== null && run.cluster.now < until) {
    run.advance(run.cluster.now + 2 * SECOND);
    if (tables.service.size === 0) removeRest(run);
    left = whatIsLeft(run);
  }
  if (left) throw left;
}

function removeRest(run: RunContext): void {
  const { network, secret, config } = run.history.tables;
  for (const { id, spec, predefined } of network.values())
    if (!spec.ingress && !predefined) run.onManager({ op: 'network rm', name: id });
  for (const { id } of secret.values()) run.onManager({ op: 'file rm', kind: 'secrets', name: id });
  for (const { id } of config.values()) run.onManager({ op: 'file rm', kind: 'configs', name: id });
}

function whatIsLeft(run: RunContext): Violation | null {
  const { tables } = run.history;
  const left = (invariant: string, what: string): Violation =>
    new Violation(invariant, `everything was removed, but ${what}`);
  for (const kind of ['service', 'secret', 'config'] as const)
    for (const { spec } of tables[kind].values()) return left('removal', `${kind} ${spec.annotations.name} is there`);
  for (const { spec, predefined } of tables.network.values())
    if (!spec.ingress && !predefined) return left('removal', `network ${spec.annotations.name} is there`);
  for (const { id, serviceAnnotations, status } of tables.task.values()) {
    const reachable = run.cluster.machines.some(
      ({ swarm }) => swarm.state.identity?.nodeId === tables.task.get(id)!.nodeId,
    );
    if (reachable) return left('removal', `task ${id} of ${serviceAnnotations.name} is there in state ${status.state}`);
  }
  return leakedAllocations(run) ?? machinesLeft(run) ?? run.packets.overdue();
}

/** N3: only gateways and the nodes' ingress load balancers still hold addresses, and no port is allocated. */
function leakedAllocations(run: RunContext): Violation | null {
  const wanted = run.addresses.allocations();
  const stray = wanted.find((line) => !/ (gateway|node:\w+)$/.test(line));
  if (stray && run.history.tables.task.size === 0)
    return new Violation('N3 the books balance', `everything was removed, but there is ${stray}`);
  return allocatorMismatch(run);
}

/** N3: the allocator's state matches the store, with no leaked and no doubly available address or port. */
export function allocatorMismatch(run: RunContext): Violation | null {
  const allocations = run.leaderAllocations();
  if (!allocations) return null;
  const wanted = run.addresses.allocations();
  const known = new Set(wanted);
  const leaked = allocations.find((line) => !known.has(line));
  if (leaked) return new Violation('N3 the books balance', `the allocator holds ${leaked} for used`);
  const kept = new Set(allocations);
  const missing = wanted.find((line) => !kept.has(line));
  return missing === undefined
    ? null
    : new Violation('N3 the books balance', `the allocator holds ${missing} for free`);
}

/**
 * Force-removed machines are not notified. Their tasks keep running, and other nodes balance to them as long as they
 * gossip.
 */
function removedMachinesOf({ cluster, history }: RunContext): Set<string> {
  const strangers = new Set<string>();
  for (const { swarm, network } of cluster.machines)
    if (!history.tables.node.has(swarm.state.identity?.nodeId ?? '')) strangers.add(network.state.db.membership.name);
  return strangers;
}

function machinesLeft(run: RunContext): Violation | null {
  const { cluster, history } = run;
  const strangers = removedMachinesOf(run);
  for (const { name, swarm, network, runtime } of cluster.machines) {
    const { agent, identity } = swarm.state;
    if (!agent || !identity || !history.tables.node.has(identity.nodeId)) continue;
    const left = (invariant: string, what: string): Violation =>
      new Violation(invariant, `everything was removed, but ${name} has ${what}`);
    for (const { taskId, config } of runtime.state.containers.values())
      if (taskId) return left('removal', `container ${config.name}`);
    for (const id of [...Object.keys(agent.secrets), ...Object.keys(agent.configs)])
      return left('N7 files only where needed', `file ${id}`);
    for (const overlay of network.state.present.values()) {
      if (!overlay.ingress) return left('N7 networks only where needed', `network ${overlay.name}`);
      const known = new Set<string>();
      for (const row of visibleRows(network.state.db, overlay.id)) {
        if (!strangers.has(row.node))
          return left('N6 gossip tables agree', `a row of ${row.node} in the tables of ${overlay.name}`);
        if (row.table === 'endpoint_table') known.add(row.value.serviceId);
      }
      for (const service of network.state.balancers.get(overlay.id)?.keys() ?? [])
        if (!known.has(service)) return left('N4 names and balancers', `balancers on ${overlay.name}`);
    }
  }
  return null;
}
