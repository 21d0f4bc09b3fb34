/**
 * N4, N6 once converged: checks the nodes' view of each other and of their networks' endpoints. All running nodes
 * consider each other alive. A network's tables are equal on all its nodes and list the tasks that really run. Load
 * balancers lead to exactly the running, healthy tasks of their service.
 *
 * Gossip takes time and failing tasks restart forever, so only a difference that persists is a violation.
 */

import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import { allMembers, memberNamed } from '../../engine/network/gossip/member-table.ts';
import type { TableEntry } from '../../engine/network/gossip/messages.ts';
import type { NetworkDbState } from '../../engine/network/gossip/network-db.ts';
import { allEntries } from '../../engine/network/gossip/tables.ts';
import type { Service } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { memoize } from './memoize.ts';
import { Violation } from './violation.ts';

const RUNNING = 512;
const COMPLETE = 576;
/** Gossip spreads a change to every node within this time. */
const GOSSIP_TIME = 10_000_000;
/**
 * Tasks that crash-loop on many nodes produce more rows than gossip can carry. A node that misses a row gets it from a
 * bulk sync, which runs every 30 s and may pick a peer that missed it too.
 */
const FLOOD = { rows: 1000, time: 65_000_000 };

const bare = (address: string): string => address.split('/', 1)[0]!;

/** One wrong entry in a node's view: the violated invariant and a description. */
interface Difference {
  readonly invariant: string;
  readonly what: string;
}

export class NetworkConvergenceChecker {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  /** Since when each difference has been seen continuously. */
  private since = new Map<string, Micros>();

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
  }

  /** Returns the first difference that has persisted, or null. Call about once a second. */
  check(): Violation | null {
    const { now } = this.cluster;
    const seen = new Map<string, Micros>();
    const patience = this.cluster.machines.some(isFlooded) ? FLOOD.time : GOSSIP_TIME;
    let lasting: Difference | null = null;
    for (const difference of this.differences()) {
      const since = this.since.get(difference.what) ?? now;
      seen.set(difference.what, since);
      if (now - since >= patience) lasting ??= difference;
    }
    this.since = seen;
    return lasting && new Violation(lasting.invariant, lasting.what);
  }

  /**
   * Returns true if a difference that existed at the given time was still there at the last check, and so may become a
   * violation.
   */
  hasOpenDifferenceFrom(time: Micros): boolean {
    return [...this.since.values()].some((since) => since <= time);
  }

  private *differences(): Generator<Difference> {
    const members = this.cluster.machines.filter(({ network }) => network.state.db.membership.name !== '');
    yield* membership(members);
    yield* tables(members);
    yield* this.naming();
  }

  /** N4: DNS names and load balancers lead to exactly the running tasks of their service. */
  private *naming(): Generator<Difference> {
    const { history } = this;
    const known = this.cluster.machines.map((machine) => ({ machine, endpoints: endpointsOn(machine) }));
    for (const service of history.tables.service.values()) {
      const { id, endpoint } = service;
      const wanted = new Map<string, ExpectedEndpoints>();
      const on = (network: string): ExpectedEndpoints => {
        let known = wanted.get(network);
        if (!known) wanted.set(network, (known = { resolved: new Set(), balanced: new Set() }));
        return known;
      };
      for (const { networkId } of endpoint?.virtualIps ?? []) on(networkId);
      for (const task of history.tasksOfService(id))
        for (const { networkId, addresses } of task.networks) {
          const { resolved: told, balanced } = on(networkId);
          if (!addresses[0] || task.status.state !== RUNNING || task.desiredState > COMPLETE) continue;
          told.add(bare(addresses[0]));
          // A task created before the service had a virtual IP is not behind it.
          const isBalanced = task.endpoint?.virtualIps.some((vip) => vip.networkId === networkId);
          if (isBalanced) balanced.add(bare(addresses[0]));
        }
      for (const [network, addresses] of wanted)
        for (const { machine, endpoints } of known) {
          const told = endpoints.get(network);
          if (told) yield* namingOn(machine, network, service, told.get(id) ?? NOWHERE, addresses);
        }
    }
  }
}

/** The expected task addresses of a service on one network, in DNS and behind its virtual IP. */
interface ExpectedEndpoints {
  readonly resolved: Set<string>;
  readonly balanced: Set<string>;
}

function isFlooded({ network }: Machine): boolean {
  for (const { relayed } of network.state.db.tables.values()) if (relayed.size > FLOOD.rows) return true;
  return false;
}

/** Every node knows every running node, and considers no absent node alive. */
function* membership(machines: readonly Machine[]): Generator<Difference> {
  const invariant = 'N6 members';
  const names = new Map(machines.map(({ name, network }) => [network.state.db.membership.name, name]));
  for (const { name, network } of machines) {
    const { members } = network.state.db.membership;
    for (const [id, machine] of names) {
      const state = memberNamed(members, id)?.state ?? 'unknown';
      if (state !== 'alive') yield { invariant, what: `${name} holds ${machine} for ${state}` };
    }
    for (const member of allMembers(members))
      if (member.state === 'alive' && !names.has(member.name))
        yield { invariant, what: `${name} believes in ${member.name}, who is gone` };
  }
}

/**
 * Returns the rows of a network that are visible on a node: those that are not deleted and whose owner is a live
 * participant.
 */
export function visibleRows({ tables, membership }: NetworkDbState, network: string): TableEntry[] {
  const rows: TableEntry[] = [];
  const table = tables.get(network);
  for (const row of table ? allEntries(table) : []) {
    if (row.deleted) continue;
    const owner = memberNamed(membership.members, row.node);
    const there =
      owner &&
      (owner.state === 'alive' || owner.state === 'suspect') &&
      !owner.networks.some((word) => word.network === network && word.left);
    if (there) rows.push(row);
  }
  return rows;
}

/** N6: a network's tables are equal on all its nodes. Each node is compared with the first. */
function* tables(machines: readonly Machine[]): Generator<Difference> {
  const first = new Map<string, { machine: string; rows: Set<string> }>();
  for (const { name, network } of machines)
    for (const { id, name: label } of network.state.present.values()) {
      const rows = new Set(visibleRows(network.state.db, id).map(describeRow));
      const known = first.get(id);
      if (!known) {
        first.set(id, { machine: name, rows });
        continue;
      }
      const says = (who: string, other: string, row: string): Difference => ({
        invariant: 'N6 gossip tables agree',
        what: `${who} knows ${row} on ${label}, ${other} does not`,
      });
      for (const row of rows) if (!known.rows.has(row)) yield says(name, known.machine, row);
      for (const row of known.rows) if (!rows.has(row)) yield says(known.machine, name, row);
    }
}

/** Rows are immutable and shared between machines, so their text can be cached. */
const describeRow = memoize(({ table, key, ltime, node }: TableEntry) => `${table} ${key} ${ltime} of ${node}`);

const NOWHERE: ReadonlySet<string> = new Set();

/** Returns the service endpoint addresses that a node knows, by network and then by service. */
function endpointsOn({ network: { state } }: Machine): Map<string, Map<string, Set<string>>> {
  const networks = new Map<string, Map<string, Set<string>>>();
  for (const network of state.present.keys()) {
    const services = new Map<string, Set<string>>();
    networks.set(network, services);
    for (const { table, value } of visibleRows(state.db, network))
      if (table === 'endpoint_table' && !value.serviceDisabled)
        services.set(value.serviceId, (services.get(value.serviceId) ?? new Set<string>()).add(value.endpointIp));
  }
  return networks;
}

function* namingOn(
  { name: machine, network: { state } }: Machine,
  network: string,
  { id: service, spec }: Service,
  told: ReadonlySet<string>,
  wanted: ExpectedEndpoints,
): Generator<Difference> {
  const given = new Set<string>();
  for (const { weight, address } of state.balancers.get(network)?.get(service)?.destinations ?? [])
    if (weight > 0) given.add(address);
  const says = (what: string): Difference => ({
    invariant: 'N4 names and balancers',
    what: `on ${machine} and ${state.present.get(network)!.name} ${spec.annotations.name} ${what}`,
  });
  for (const address of told)
    if (!wanted.resolved.has(address)) yield says(`is known at ${address}, where it does not run`);
  for (const address of wanted.resolved)
    if (!told.has(address)) yield says(`is not known at ${address}, where it runs`);
  for (const address of given)
    if (!wanted.balanced.has(address)) yield says(`is balanced to ${address}, where it does not run`);
  for (const address of wanted.balanced)
    if (!given.has(address)) yield says(`is not balanced to ${address}, where it runs`);
}
