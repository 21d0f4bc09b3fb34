/**
 * N4, N6 at rest: what nodes know of each other and of the endpoints of their networks. All that are up believe each other alive; the
 * tables of a network are the same on all of its nodes and hold what really runs; the load balancers lead to the running, healthy
 * tasks of their service, all of them and no others.
 *
 * Gossip takes its time, and tasks that fail by themselves come and go for ever: what counts is a difference that stays.
 */

import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { TableEntry } from '../../engine/network/gossip/messages.ts';
import type { NetworkDbState } from '../../engine/network/gossip/network-db.ts';
import type { Service } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { remembered } from './memoize.ts';
import { Violation } from './violation.ts';

const RUNNING = 512;
const COMPLETE = 576;
/** What has changed so long ago is known everywhere. */
const GOSSIP_TIME = 10_000_000;
/**
 * Tasks that fail at once on many nodes make more rows than gossip can pass on. Who has missed one then has it by a bulk sync, which is due
 * every 30 s and may be with another one who has missed it.
 */
const FLOOD = { rows: 1000, time: 65_000_000 };

const bare = (address: string): string => address.split('/', 1)[0]!;

/** One thing that somebody knows wrongly: which rule says so, and in words. */
interface Difference {
  readonly invariant: string;
  readonly what: string;
}

export class NetworkRest {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  /** Since when each difference has been seen without a break. */
  private since = new Map<string, Micros>();

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
  }

  /** To be called every second or so. The first difference that has stayed, or null. */
  look(): Violation | null {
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

  /** Whether a difference that was there at `moment` is there still, by the last look: it may yet turn out to stay. */
  hasDoubtsFrom(moment: Micros): boolean {
    return [...this.since.values()].some((since) => since <= moment);
  }

  private *differences(): Generator<Difference> {
    const members = this.cluster.machines.filter(({ network }) => network.state.db.membership.name !== '');
    yield* membership(members);
    yield* tables(members);
    yield* this.naming();
  }

  /** N4: names and balancers lead to the running tasks of the service, all of them and no others. */
  private *naming(): Generator<Difference> {
    const { history } = this;
    const known = this.cluster.machines.map((machine) => ({ machine, endpoints: endpointsOn(machine) }));
    for (const service of history.tables.service.values()) {
      const { id, endpoint } = service;
      const wanted = new Map<string, Wanted>();
      const on = (network: string): Wanted => {
        let known = wanted.get(network);
        if (!known) wanted.set(network, (known = { told: new Set(), balanced: new Set() }));
        return known;
      };
      for (const { networkId } of endpoint?.virtualIps ?? []) on(networkId);
      for (const task of history.tasksOfService(id))
        for (const { networkId, addresses } of task.networks) {
          const { told, balanced } = on(networkId);
          if (!addresses[0] || task.status.state !== RUNNING || task.desiredState > COMPLETE) continue;
          told.add(bare(addresses[0]));
          // One that was made before the service had a virtual IP is not behind it.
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

/** Where a service runs on a network: under its names, and behind its virtual IP. */
interface Wanted {
  readonly told: Set<string>;
  readonly balanced: Set<string>;
}

function isFlooded({ network }: Machine): boolean {
  for (const { relayed } of network.state.db.tables.values()) if (relayed.byKey.size > FLOOD.rows) return true;
  return false;
}

/** Everybody knows everybody, and nobody believes in somebody who is not there. */
function* membership(machines: readonly Machine[]): Generator<Difference> {
  const invariant = 'N6 members';
  const names = new Map(machines.map(({ name, network }) => [network.state.db.membership.name, name]));
  for (const { name, network } of machines) {
    const { members } = network.state.db.membership;
    for (const [id, machine] of names) {
      const state = members.get(id)?.state ?? 'unknown';
      if (state !== 'alive') yield { invariant, what: `${name} holds ${machine} for ${state}` };
    }
    for (const member of members.values())
      if (member.state === 'alive' && !names.has(member.name))
        yield { invariant, what: `${name} believes in ${member.name}, who is gone` };
  }
}

/** The rows of a network that can be seen on a node: not deleted, of members that are there and take part. */
export function visibleRows({ tables, membership }: NetworkDbState, network: string): TableEntry[] {
  const rows: TableEntry[] = [];
  for (const row of tables.get(network)?.entries.values() ?? []) {
    if (row.deleted) continue;
    const owner = membership.members.get(row.node);
    const there =
      owner &&
      (owner.state === 'alive' || owner.state === 'suspect') &&
      !owner.networks.some((word) => word.network === network && word.left);
    if (there) rows.push(row);
  }
  return rows;
}

/** N6: tables on all nodes of a network are equal: each node is held against the first one. */
function* tables(machines: readonly Machine[]): Generator<Difference> {
  const first = new Map<string, { machine: string; rows: Set<string> }>();
  for (const { name, network } of machines)
    for (const { id, name: label } of network.state.present.values()) {
      const rows = new Set(visibleRows(network.state.db, id).map(rowInWords));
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

/** Rows are never edited, and all machines hold the same ones. */
const rowInWords = remembered(({ table, key, ltime, node }: TableEntry) => `${table} ${key} ${ltime} of ${node}`);

const NOWHERE: ReadonlySet<string> = new Set();

/** The addresses that a node knows services at: by the networks that it has, then by service. */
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
  wanted: Wanted,
): Generator<Difference> {
  const given = new Set<string>();
  for (const { weight, address } of state.balancers.get(network)?.get(service)?.destinations ?? [])
    if (weight > 0) given.add(address);
  const says = (what: string): Difference => ({
    invariant: 'N4 names and balancers',
    what: `on ${machine} and ${state.present.get(network)!.name} ${spec.annotations.name} ${what}`,
  });
  for (const address of told)
    if (!wanted.told.has(address)) yield says(`is known at ${address}, where it does not run`);
  for (const address of wanted.told) if (!told.has(address)) yield says(`is not known at ${address}, where it runs`);
  for (const address of given)
    if (!wanted.balanced.has(address)) yield says(`is balanced to ${address}, where it does not run`);
  for (const address of wanted.balanced)
    if (!given.has(address)) yield says(`is not balanced to ${address}, where it runs`);
}
