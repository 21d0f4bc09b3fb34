/**
 * Checks committed writes against the rules of the API. Names are unique, objects in use and managers are not removed,
 * and a published port belongs to one service. An update saves the previous spec and resets the update status. Each
 * subsystem writes only its own fields.
 * Source: `docker service|secret|config|network|node --help`, `design/store.md`, `design/topology.md`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Config, Network, Node, PortConfig, Secret, Service, StoreObject } from '../../engine/store/objects.ts';
import type { Change, CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { Violation } from './violation.ts';

const RUNNING = 512;

/** The fields of an existing object that each writer may change. `meta` changes with every write. */
const OWNED_FIELDS: Readonly<Record<'node' | 'service', Readonly<Record<string, readonly string[]>>>> = {
  node: {
    controlapi: ['spec'],
    dispatcher: ['status', 'description'],
    'role-manager': ['role'],
    ca: ['certificate'],
    allocator: ['attachments'],
  },
  service: {
    controlapi: [
      'spec',
      'specVersion',
      'previousSpec',
      'previousSpecVersion',
      'updateStatus',
      'jobIteration',
      'lastExecution',
    ],
    allocator: ['endpoint'],
    prebuilt: ['spec'],
    replicated: ['spec', 'specVersion', 'previousSpec', 'previousSpecVersion', 'updateStatus'],
    global: ['spec', 'specVersion', 'previousSpec', 'previousSpecVersion', 'updateStatus'],
  },
};

export class ApiRulesChecker implements HistoryListener {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  /** The term of the entry being checked. Its leader knows the Raft membership. */
  private term = 0;
  /**
   * Node IDs of the Raft members as of the previous entry. A node that has joined since was not a member when this
   * entry was written.
   */
  private members: ReadonlySet<string> = new Set();

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
  }

  before(entry: CommittedEntry): void {
    this.term = entry.term;
    for (const change of entry.changes) {
      this.checkFieldOwnership(entry.writer, change);
      if (change.kind === 'node' && change.action === 'update')
        this.checkRole(change.object as Node, change.old as Node);
      if (change.action === 'create') this.checkName(change.object);
      if (entry.writer !== 'controlapi') continue;
      if (change.action === 'remove') this.checkRemoval(change.object);
      else if (change.kind === 'service')
        this.checkService(change.object as Service, change.old as Service | undefined);
      else if (change.kind === 'node') this.checkNode(change.object as Node, change.old as Node);
    }
    this.members = this.membersNow();
  }

  private checkFieldOwnership(writer: string, { kind, action, object, old }: Change): void {
    if (action !== 'update' || (kind !== 'node' && kind !== 'service')) return;
    const own = OWNED_FIELDS[kind][writer] ?? [];
    for (const key of Object.keys(object) as (keyof StoreObject)[]) {
      if (key === 'meta' || (own as readonly string[]).includes(key) || same(object[key], old![key])) continue;
      throw new Violation(
        'S1 each part writes what is its own',
        `${writer} changes the ${key} of ${kind} ${object.id}`,
      );
    }
  }

  private checkName(object: StoreObject): void {
    const { kind, id } = object;
    if (kind !== 'service' && kind !== 'network' && kind !== 'secret' && kind !== 'config') return;
    const { name } = object.spec.annotations;
    for (const other of this.history.tables[kind].values())
      if (other.spec.annotations.name.toLowerCase() === name.toLowerCase())
        throw new Violation('A1 names are unique', `${kind} ${id} is called ${name}, as ${other.id} is`);
  }

  // ---- removal

  private checkRemoval(object: StoreObject): void {
    if (object.kind === 'secret' || object.kind === 'config') this.checkFileUnused(object);
    if (object.kind === 'network') this.checkNetworkUnused(object);
    if (object.kind === 'node') this.checkNoManager(object);
  }

  private checkFileUnused({ kind, id, spec }: Secret | Config): void {
    for (const service of this.history.tables.service.values()) {
      const { secrets, configs } = service.spec.task.container;
      if ((kind === 'secret' ? secrets : configs).some((one) => one.id === id))
        throw inUse(`${kind} ${spec.annotations.name}`, service);
    }
  }

  private checkNetworkUnused({ id, spec }: Network): void {
    const { service, task } = this.history.tables;
    for (const user of service.values())
      if (user.spec.task.networks.some(({ target }) => target === id))
        throw inUse(`network ${spec.annotations.name}`, user);
    for (const { desiredState, status, networks, serviceId } of task.values())
      if (desiredState <= RUNNING && status.state <= RUNNING && networks.some(({ networkId }) => networkId === id))
        throw new Violation(
          'A2 what is in use stays',
          `network ${spec.annotations.name} is removed, a task of ${serviceId} has it`,
        );
  }

  /** A node can be removed only after it is demoted and has left the Raft group, even with force. */
  private checkNoManager({ id, spec, description }: Node): void {
    if (spec.desiredRole === 'manager' && this.members.has(id) && this.isMember(id))
      throw new Violation('A3 managers are demoted first', `manager ${description?.hostname} is removed`);
  }

  /** A role changes only to the desired role, and a node leaves the Raft group before it becomes a worker. */
  private checkRole(node: Node, old: Node): void {
    if (node.role === old.role) return;
    const name = node.description?.hostname;
    if (node.role !== node.spec.desiredRole)
      throw new Violation('N8 roles', `${name} becomes a ${node.role}, and is to be a ${node.spec.desiredRole}`);
    if (node.role === 'worker' && this.isMember(node.id))
      throw new Violation('N8 roles', `${name} becomes a worker, and is still a member of the raft group`);
  }

  private isMember(nodeId: string): boolean {
    return this.membersNow().has(nodeId);
  }

  private membersNow(): Set<string> {
    const members = new Set<string>();
    for (const { swarm } of this.cluster.machines) {
      if (swarm.manager?.state.leading?.term !== this.term) continue;
      for (const context of swarm.manager.raftNode.raft.state.configuration.members.values())
        members.add((context as { nodeId: string }).nodeId);
    }
    return members;
  }

  // ---- services

  private checkService(service: Service, old: Service | undefined): void {
    const isRollback = old !== undefined && service.updateStatus !== null && service.updateStatus !== old.updateStatus;
    if (!isRollback && !same(service.spec.endpoint, old?.spec.endpoint)) this.checkPorts(service);
    if (!old) return;
    const wrong = (what: string): Violation =>
      new Violation('A4 updates', `an update of ${service.spec.annotations.name} ${what}`);
    if (service.spec.mode.kind !== old.spec.mode.kind) throw wrong('changes its mode');
    if (service.spec.annotations.name !== old.spec.annotations.name) throw wrong('changes its name');
    if (!same(service.previousSpec, old.spec)) throw wrong('does not keep the spec before it');
    const iteration = old.lastExecution === null ? old.jobIteration : old.jobIteration + 1;
    if (service.jobIteration !== iteration)
      throw wrong(`makes iteration ${service.jobIteration} of ${old.jobIteration}`);
    if (isRollback) {
      if (service.updateStatus!.state !== 'rollback_started')
        throw wrong(`begins in state ${service.updateStatus!.state}`);
      if (!same(service.spec, old.previousSpec)) throw wrong('rolls back to another spec than it had before');
    } else {
      if (service.updateStatus !== null) throw wrong('goes on with the status of the one before');
      if (service.specVersion !== old.meta.version) throw wrong('does not take the version that its user had read');
    }
  }

  private checkPorts({ id, spec }: Service): void {
    const wanted = explicitPorts(spec.endpoint?.ports ?? []);
    for (const other of this.history.tables.service.values()) {
      if (other.id === id) continue;
      for (const port of explicitPorts([...(other.spec.endpoint?.ports ?? []), ...(other.endpoint?.ports ?? [])])) {
        const clash = wanted.find((one) => one.publishedPort === port.publishedPort && one.protocol === port.protocol);
        if (clash && (clash.publishMode === 'ingress' || port.publishMode === 'ingress'))
          throw new Violation(
            'N2 ports',
            `${spec.annotations.name} is given port ${port.publishedPort}, which ${other.spec.annotations.name} has`,
          );
      }
    }
  }

  // ---- nodes

  /** The last manager cannot be demoted. */
  private checkNode(node: Node, old: Node): void {
    if (node.spec.desiredRole !== 'worker' || old.spec.desiredRole !== 'manager') return;
    for (const other of this.history.tables.node.values()) if (other.id !== node.id && other.role === 'manager') return;
    throw new Violation('A5 there is always a manager', `${node.description?.hostname}, the last manager, is demoted`);
  }
}

function inUse(what: string, { spec }: Service): Violation {
  return new Violation('A2 what is in use stays', `${what} is removed, service ${spec.annotations.name} has it`);
}

/** Returns the ports that ask for a specific published number. */
function explicitPorts(ports: readonly PortConfig[]): PortConfig[] {
  return ports.filter(({ publishedPort }) => publishedPort !== 0);
}

function same(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
