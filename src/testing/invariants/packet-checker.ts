/**
 * Checks packets by the hops that traced requests record. A load balancer picks only backends that its node's tables
 * list as enabled for the requested service, so a request reaches a stopped or unhealthy task only if gossip is behind.
 * A packet is delivered only to a container on its network or through a port that the container publishes. Every
 * request ends with a response, or with a drop that has a location and a reason.
 */
import type { Cluster } from '../../engine/cluster.ts';
import { memberNamed } from '../../engine/network/gossip/member-table.ts';
import type { TableEntry } from '../../engine/network/gossip/messages.ts';
import { entryOf } from '../../engine/network/gossip/tables.ts';
import type { Destination, Sandbox, VirtualService } from '../../engine/network/node-state.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Hop } from '../../protocol/network-view.ts';
import type { CommittedHistory } from './committed-history.ts';
import { visibleRows } from './network-checker.ts';
import { Violation } from './violation.ts';

/** The backend that a load balancer chose for a flow. */
interface Choice {
  readonly machine: string;
  readonly network: string;
  readonly service: string;
  readonly task: string | null;
}

/**
 * A service name resolves to its virtual IP or, without one, to its tasks, as `tasks.NAME` does. Disabled tasks are
 * left out.
 */
function addressesOf(name: string, rows: readonly TableEntry[]): Set<string> {
  const addresses = new Set<string>();
  for (const row of rows) {
    if (row.table !== 'endpoint_table' || row.value.serviceDisabled || row.value.serviceId === '') continue;
    const { serviceName, aliases, virtualIp, endpointIp } = row.value;
    for (const own of [serviceName, ...aliases].map((one) => one.toLowerCase())) {
      if (name === own) addresses.add(virtualIp || endpointIp);
      if (name === `tasks.${own}`) addresses.add(endpointIp);
    }
  }
  return addresses;
}

/** Programs time out their flows after a minute by default. */
const LONGEST_FLOW = 61_000_000;

export class PacketChecker {
  delivered = 0;
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private readonly choices = new Map<number, Choice>();
  /** The published port through which each flow entered, such as `tcp/8080`. */
  private readonly entryPorts = new Map<number, string>();
  /** The backends chosen so far in each balancer's current round. A restarted daemon has new balancers. */
  private readonly rounds = new WeakMap<
    VirtualService,
    { readonly list: readonly Destination[]; readonly had: Set<string> }
  >();
  private violation: Violation | null = null;

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
    cluster.kernel.onEvent((event) => {
      // Record the violation now and throw it after the event, so that it does not unwind through the engine.
      if (event.kind.startsWith('packet.')) this.violation ??= this.checkEvent(event);
    });
  }

  /** Call after every event. */
  observe(): void {
    if (this.violation) throw this.violation;
  }

  /** Returns a violation if a request should have ended by now. */
  overdue(): Violation | null {
    for (const { id, state, askedAt, timeout } of this.cluster.fabric.state.flows.values())
      if (state !== 'held' && this.cluster.now - askedAt > Math.min(timeout, LONGEST_FLOW) + 1_000_000)
        return new Violation('requests end', `request ${id} has neither been answered nor dropped`);
    return null;
  }

  private checkEvent({ kind, data }: TraceEvent): Violation | null {
    if (kind === 'packet.hop') return this.hop(data as unknown as Hop);
    const { flow } = data as { flow: number };
    if (kind === 'packet.answered' || kind === 'packet.failed') {
      this.choices.delete(flow);
      this.entryPorts.delete(flow);
    }
    if (kind !== 'packet.failed') return null;
    const { reason, where } = data as { reason: string; where?: string };
    return where
      ? null
      : new Violation('requests end', `request ${flow} has failed (${reason}), and it is not told where`);
  }

  private hop(hop: Hop): Violation | null {
    if (hop.way !== 'out') return null;
    if (hop.room === 'resolver') return this.checkDnsAnswer(hop);
    if (hop.room === 'nat') this.entryPorts.set(hop.flow, hop.before.dst.slice(hop.before.dst.lastIndexOf(':') + 1));
    if (hop.choice !== undefined) return this.chosen(hop, hop.choice);
    return hop.result === 'delivered' && hop.container ? this.arrived(hop, hop.container) : null;
  }

  // ---- balancers

  private chosen(hop: Hop, choice: string): Violation | null {
    const { machine, flow, candidates = [] } = hop;
    const path = [...this.cluster.fabric.state.transits.values()].find((walk) => walk.flow === flow && walk.path)?.path;
    const network = path?.network ?? '';
    const service = path?.service ?? '';
    for (const { endpoint, name, weight } of candidates) {
      const told = this.rowOf(machine, network, endpoint);
      const wrong = !told.known
        ? 'which its node has heard is gone'
        : told.service !== service
          ? 'which is of another service'
          : weight > 0 !== told.enabled
            ? `with weight ${weight}, its node has heard that it is ${told.enabled ? 'enabled' : 'disabled'}`
            : null;
      if (wrong)
        return new Violation('N4 balancers follow gossip', `${machine} balances a request to ${name}, ${wrong}`);
    }
    const own = this.rowOf(machine, network, choice);
    this.choices.set(flow, { machine, network, service, task: own.task });
    const balancer = this.cluster.machine(machine)!.network.state.balancers.get(network)?.get(service);
    return balancer ? this.checkRoundRobin(machine, balancer, choice) : null;
  }

  /**
   * Round robin: while the backends stay the same, none is chosen twice before all have been chosen. A backend that was
   * removed and added again counts as new.
   */
  private checkRoundRobin(machine: string, balancer: VirtualService, choice: string): Violation | null {
    const among = balancer.destinations.filter(({ weight }) => weight > 0);
    let round = this.rounds.get(balancer);
    // Nodes share a destination's object, so only the list's identity shows that one has gone and come back.
    if (round?.list !== balancer.destinations || round.had.size === among.length)
      this.rounds.set(balancer, (round = { list: balancer.destinations, had: new Set() }));
    if (!round.had.has(choice)) {
      round.had.add(choice);
      return null;
    }
    return new Violation(
      'N4 balancers take turns',
      `${machine} chooses ${choice} for ${balancer.name} again, and others have waited longer`,
    );
  }

  // ---- names

  /** A DNS answer matches the node's tables for the first of the container's networks that has the name. */
  private checkDnsAnswer({ flow: id, machine, answer = [] }: Hop): Violation | null {
    const flow = this.cluster.fabric.state.flows.get(id);
    if (flow?.origin.kind !== 'container') return null;
    const { state } = this.cluster.machine(machine)!.network;
    const name = flow.target.host.toLowerCase();
    const sandbox = state.sandboxes.get(flow.origin.container);
    for (const { kind, network } of sandbox?.interfaces ?? []) {
      if (kind !== 'overlay' || state.present.get(network)?.ingress) continue;
      const known = addressesOf(name, visibleRows(state.db, network));
      if (known.size === 0) continue;
      if (known.size === answer.length && answer.every((address) => known.has(address))) return null;
      return new Violation(
        'N4 names follow gossip',
        `${machine} answers ${name} with [${answer.join(' ')}], and has heard of [${[...known].join(' ')}]`,
      );
    }
    return null;
  }

  /** Returns a node's gossip row for an endpoint. */
  private rowOf(
    machine: string,
    network: string,
    endpoint: string,
  ): { known: boolean; enabled: boolean; service: string; task: string | null } {
    const { db } = this.cluster.machine(machine)!.network.state;
    const table = db.tables.get(network);
    const row = table && entryOf(table, `endpoint_table/${endpoint}`);
    const owner = row && memberNamed(db.membership.members, row.node);
    const there =
      owner &&
      (owner.state === 'alive' || owner.state === 'suspect') &&
      !owner.networks.some((word) => word.network === network && word.left);
    if (row?.table !== 'endpoint_table' || row.deleted || !there)
      return { known: false, enabled: false, service: '', task: null };
    return { known: true, enabled: !row.value.serviceDisabled, service: row.value.serviceId, task: row.value.task };
  }

  // ---- delivery

  private arrived({ flow, machine, container, before }: Hop, id: string): Violation | null {
    this.delivered++;
    const sandbox = this.cluster.machine(machine)?.network.state.sandboxes.get(id);
    if (!sandbox)
      return new Violation('packets reach containers', `a packet is delivered to ${container}, which has no network`);
    const [address, port] = [
      before.dst.slice(0, before.dst.lastIndexOf(':')),
      before.dst.slice(before.dst.lastIndexOf(':') + 1),
    ];
    return this.wrongNetwork(flow, sandbox, address, port) ?? this.wrongService(flow, sandbox);
  }

  /** A packet arrives over a network that client and server share, or through a port that the server publishes. */
  private wrongNetwork(flow: number, sandbox: Sandbox, address: string, port: string): Violation | null {
    if (sandbox.host || address.startsWith('127.')) return null;
    const own = sandbox.interfaces.find((one) => one.address === address);
    const wrong = (what: string): Violation =>
      new Violation(
        'packets stay on their networks',
        `a packet for ${address}:${port} is delivered to ${sandbox.name}, ${what}`,
      );
    if (!own) return wrong('which does not have that address');
    const door = this.entryPorts.get(flow);
    if (door !== undefined) {
      const open = [...sandbox.ingressPorts, ...sandbox.hostPorts].some(({ published }) => String(published) === door);
      return open ? null : wrong(`which does not publish port ${door}`);
    }
    const { origin } = this.cluster.fabric.state.flows.get(flow) ?? {};
    if (origin?.kind !== 'container') return own.kind === 'overlay' ? wrong('from outside of the overlay') : null;
    const client = this.cluster.machine(origin.machine)?.network.state.sandboxes.get(origin.container);
    if (!client || own.kind !== 'overlay' || client.interfaces.some(({ network }) => network === own.network))
      return null;
    return wrong(`from ${client.name}, which is not on ${own.networkName}`);
  }

  /** The chosen backend belongs to the service, unless its address was reassigned and gossip is behind. */
  private wrongService(flow: number, sandbox: Sandbox): Violation | null {
    const choice = this.choices.get(flow);
    if (!choice || sandbox.task === choice.task) return null;
    const service =
      sandbox.task === null ? '' : (this.history.tables.task.get(sandbox.task)?.serviceId ?? sandbox.service?.id);
    const chosen = choice.task === null ? undefined : this.history.tables.task.get(choice.task);
    if (service === choice.service || chosen === undefined || chosen.status.state > 512) return null;
    return new Violation(
      'N4 requests reach their service',
      `a request to service ${choice.service} is delivered to ${sandbox.name}`,
    );
  }
}
