/** The state of one moment, read from the machines, their runtimes, Raft and the store, and never from a snapshot. */
import type { Cluster } from '../../../engine/cluster.ts';
import type { Machine } from '../../../engine/machine.ts';
import type { Manager } from '../../../engine/manager/manager.ts';
import type { ConnectionRecord } from '../../../engine/network/flows/connection-log.ts';
import { lastTerm } from '../../../engine/raft/log.ts';
import { swarmOf } from '../../../engine/reference-manager.ts';
import type { Container } from '../../../engine/runtime/container.ts';
import { type Node, type Service, type Task, TaskState } from '../../../engine/store/objects.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { NodeOutage, QuorumFigures } from '../../../protocol/finding.ts';

import { type FullTrace, idIn } from './full-trace.ts';

/** A member of the Raft group. `machine` is set while its manager runs. */
interface Member {
  host: string;
  machine: Machine | undefined;
}

export const isWanted = ({ desiredState }: Task): boolean => desiredState <= TaskState.complete;

export const isJob = ({ spec }: Service): boolean => spec.mode.kind.endsWith('job');

export const raftOf = (machine: Machine | undefined): Manager['raftNode']['raft']['state'] | undefined =>
  machine?.swarm.manager?.raftNode.raft.state;

export class TrueState {
  readonly cluster: Cluster;
  readonly now: Micros;
  readonly machines: readonly Machine[];
  /** The manager whose store says what the managers believe: the newest leader, else the most advanced one. */
  readonly manager: Manager | undefined;
  /** Empty while no manager runs. */
  readonly members: readonly Member[];
  readonly needed: number;
  /** The manager that leads and reaches a majority. */
  readonly leader: Machine | undefined;
  /** How many members the leader reaches, itself included, or else the most that any member does. */
  readonly inContact: number;
  readonly nodes: readonly Node[];
  readonly services: readonly Service[];
  readonly tasks: readonly Task[];
  private readonly trace: FullTrace;
  private alive: Set<string | null> | undefined;
  private executing: Map<string | null, Container> | undefined;

  constructor(cluster: Cluster, trace: FullTrace) {
    this.cluster = cluster;
    this.trace = trace;
    this.now = cluster.now;
    this.machines = cluster.machines.filter(({ hardwareState }) => !hardwareState.removed);
    const answering = this.machines
      .filter((one) => one.swarm.manager && one.answers && !this.isFrozenPredecessor(one))
      .sort(byAuthority);
    const managers = this.areAllDropped(answering) ? [] : answering;
    this.manager = managers[0]?.swarm.manager ?? undefined;
    const { raftNode, store } = this.manager ?? {};
    this.members = [...(raftNode?.raft.state.configuration.members.keys() ?? [])].map((id) => ({
      host: raftNode?.machineOf(id) ?? '',
      machine: managers.find(
        (one) => one.swarm.manager?.raftNode.state.raftId === id && !this.isFrozen(one) && !this.hasFailedOnDisk(one),
      ),
    }));
    this.needed = Math.floor(this.members.length / 2) + 1;
    const running = managers.filter((one) => this.members.some(({ machine }) => machine === one));
    this.leader = running.find((one) => leads(one) && this.contactsOf(one) >= this.needed);
    this.inContact = Math.max(0, ...(this.leader ? [this.leader] : running).map((one) => this.contactsOf(one)));
    this.nodes = store ? [...store.all('node')] : [];
    this.services = store ? [...store.all('service')] : [];
    this.tasks = store ? [...store.all('task')] : [];
  }

  /** Returns true for a frozen leader if a running manager of its swarm holds an entry of a later leader. */
  private isFrozenPredecessor(machine: Machine): boolean {
    const own = raftOf(machine);
    if (own?.role !== 'leader' || !this.isFrozen(machine)) return false;
    return this.machines.some((other) => {
      const log = other.answers && swarmOf(other) === swarmOf(machine) && raftOf(other)?.log;
      return log && lastTerm(log) > own.term;
    });
  }

  /** Managers that the Raft group has dropped speak for the swarm only if they are a majority of their old group, or have led it since. */
  private areAllDropped(managers: readonly Machine[]): boolean {
    const leader = this.trace.last('raft.leader')?.machine;
    const old = managers[0]?.swarm.manager?.raftNode.raft.state.configuration.members;
    const voters = managers.filter(({ swarm }) => old?.has(swarm.manager?.raftNode.state.raftId ?? ''));
    return (
      voters.length <= (old?.size ?? 0) / 2 &&
      managers.every((one) => this.isDropped(one)) &&
      !this.machines.some((one) => one.name === leader && this.isDropped(one))
    );
  }

  /** Returns true for a host with a manager's certificate whose membership was removed, or was left out of a newer cluster. */
  private isDropped({ swarm }: Machine): boolean {
    const { role, nodeId } = swarm.state.identity ?? {};
    const own = swarm.manager?.raftNode.state.raftId;
    const added = this.trace.last('raft.member.add', ({ data }) =>
      own ? data.raftId === own : data.nodeId === nodeId,
    );
    if (role !== 'manager' || !added) return false;
    const { raftId } = added.data;
    const [first = added] = this.trace.since(0, 'raft.member.add', ({ data }) => data.raftId === raftId);
    const forced = this.trace.last('swarm.force-new-cluster', (event) => idIn(event, 'node') !== nodeId);
    const hasWon =
      forced &&
      this.trace.has(forced.at, 'raft.leader', ({ machine, data }) => machine === forced.machine && data.members === 1);
    return (
      this.trace.has(0, 'raft.member.remove', ({ data }) => data.raftId === raftId) ||
      Boolean(hasWon && forced.id > first.id)
    );
  }

  get hasQuorum(): boolean {
    return this.inContact >= this.needed;
  }

  /** While no manager runs, nobody can tell how many members there are. */
  isQuorum({ reachable, total, needed }: QuorumFigures): boolean {
    return reachable === this.inContact && (!this.manager || (total === this.members.length && needed === this.needed));
  }

  /** Returns true for a member of the Raft group, or while no manager runs, for a host that has or had a manager's certificate. */
  isManager(host: string): boolean {
    if (this.manager) return this.members.some((member) => member.host === host);
    const hasManaged = this.trace.has(0, 'manager.started', ({ machine }) => machine === host);
    const role = this.machine(host)?.swarm.state.identity?.role;
    return role === 'manager' || (hasManaged && this.hasDeparted(host));
  }

  private hasDeparted(host: string): boolean {
    const isOwn = ({ machine }: { machine?: string }): boolean => machine === host;
    const kinds = ['swarm.leave', 'disk.lost', 'disk.swarm-deleted'] as const;
    return !this.machine(host) || kinds.some((kind) => this.trace.has(0, kind, isOwn));
  }

  // ---- machines

  machine(name: string | null): Machine | undefined {
    return this.machines.find((machine) => machine.name === name);
  }

  /** Returns the machine that has this node's identity. */
  machineOf(nodeId: string): Machine | undefined {
    return this.machines.find(({ swarm }) => swarm.state.identity?.nodeId === nodeId);
  }

  isFrozen({ name }: Machine): boolean {
    return this.cluster.kernel.isFrozen(name);
  }

  /** Such a manager restarts in vain, because a vote and an entry both have to be written first. */
  hasFailedOnDisk({ name, hardwareState }: Machine): boolean {
    if (!hardwareState.disk.full) return false;
    const filled = this.trace.last('input.fault', ({ machine, data }) => machine === name && data.kind === 'disk-full');
    return (this.trace.last('manager.failed', ({ machine }) => machine === name)?.id ?? 0) > (filled?.id ?? 0);
  }

  /** Returns true if its daemon runs or is starting, and its cable is in. */
  isUp(machine: Machine | undefined): boolean {
    if (!machine) return false;
    return machine.state.daemon !== 'stopped' && machine.hardwareState.cable && !this.isFrozen(machine);
  }

  isCut(a: string, b: string): boolean {
    const { hardware } = this.cluster;
    return hardware.link(a, b).cut || hardware.link(b, a).cut;
  }

  /** The pairs of machines with a cut in either direction. */
  get cutPairs(): number {
    const names = this.cluster.machines.map(({ name }) => name);
    return names.flatMap((a) => names.filter((b) => a < b && this.isCut(a, b))).length;
  }

  get connections(): ConnectionRecord[] {
    return [...this.cluster.fabric.state.connections.values()];
  }

  isClosed(host: string, port: number, protocol: string): boolean {
    return (
      this.machine(host)?.hardwareState.closedPorts.some((one) => one.port === port && one.protocol === protocol) ===
      true
    );
  }

  contactsOf(machine: Machine): number {
    return this.peersOf(machine).length;
  }

  /** Returns the running members that a machine can exchange messages with. */
  peersOf(machine: Machine): Machine[] {
    const { hardware } = this.cluster;
    const isMember = this.members.some((member) => member.machine === machine);
    const losesAll = (a: string, b: string): boolean =>
      isMember && (hardware.link(a, b).loss === 1 || hardware.link(b, a).loss === 1);
    const reaches = (other: Machine): boolean =>
      [machine, other].every(
        ({ name, hardwareState }) => hardwareState.cable && !(isMember && this.isClosed(name, 2377, 'tcp')),
      ) &&
      !this.isCut(machine.name, other.name) &&
      !losesAll(machine.name, other.name);
    return this.members.flatMap(({ machine: peer }) => (peer && (peer === machine || reaches(peer)) ? peer : []));
  }

  /** Null claims nothing. Whether a host really left, or lost its state, is a matter of the trace. */
  hasOutage(host: string, outage: NodeOutage | null): boolean {
    const machine = this.machine(host);
    if (outage === null || outage === 'left' || outage === 'state-lost') return true;
    if (!machine) return outage === 'machine-removed';
    const { power, cable } = machine.hardwareState;
    const { localState, identity, manager } = machine.swarm.state;
    switch (outage) {
      case 'power':
        return !power;
      case 'daemon':
        return power && machine.state.daemon === 'stopped';
      case 'paused':
        return this.isFrozen(machine);
      case 'cable':
        return !cable;
      case 'partition':
        return (
          this.contactsOf(machine) < this.needed &&
          this.members.some((member) => member.host !== '' && this.isCut(host, member.host))
        );
      case 'locked':
        return localState === 'locked' || (machine.state.daemon === 'starting' && machine.swarm.hasLockedKeys);
      case 'error':
        return localState === 'error' || (identity?.role === 'manager' && !manager) || this.hasFailedOnDisk(machine);
      case 'machine-removed':
        return false;
    }
  }

  /** Counts the containers of tasks, and the standalone ones on the swarm's hosts. */
  get containerCount(): number {
    const standalone = this.machines
      .filter(({ hardwareState, swarm }) => hardwareState.power && swarm.state.identity)
      .flatMap(({ runtime }) => [...runtime.state.containers.values()])
      .filter(({ state, taskId }) => state === 'running' && !taskId);
    return this.containers().length + standalone.length;
  }

  /** The task containers that run on these machines. */
  containers(machines: readonly (Machine | undefined)[] = this.machines, states = ['running']): Container[] {
    return machines.flatMap((machine) =>
      machine?.hardwareState.power
        ? [...machine.runtime.state.containers.values()].filter(({ state, taskId }) => states.includes(state) && taskId)
        : [],
    );
  }

  /** The managers still wait for the task of a job on a node that is Down. */
  oldContainers(machines: readonly (Machine | undefined)[]): number {
    const awaited = new Set(
      this.tasks.filter(({ desiredState }) => desiredState === TaskState.complete).map(({ id }) => id),
    );
    return this.containers(machines).filter(({ taskId }) => !awaited.has(taskId ?? '')).length;
  }

  // ---- the store

  node(id: string): Node | undefined {
    return this.manager?.store.get('node', id);
  }

  /** A host that has left and joined again has several nodes. */
  nodesOn(host: string): Node[] {
    return this.nodes.filter(({ id, description }) => (description?.hostname ?? this.machineOf(id)?.name) === host);
  }

  /** Returns true if the node is Ready and its agent has a session with a leader that hears it. */
  isHeard(nodeId: string): boolean {
    const machine = this.machineOf(nodeId);
    if (!this.leader || !this.isUp(machine) || !machine?.swarm.agent?.sessionWith) return false;
    return this.node(nodeId)?.status.state === 'ready' && !this.leader.swarm.manager?.silenceOf(nodeId);
  }

  service(id: string): Service | undefined {
    return this.manager?.store.get('service', id);
  }

  serviceNamed(name: string): Service | undefined {
    return this.services.find(({ spec }) => spec.annotations.name === name);
  }

  /** For a job, only the tasks of its latest run. */
  tasksOf(service: Service | undefined): Task[] {
    if (!service) return [];
    return this.tasks.filter(
      ({ serviceId, jobIteration }) =>
        serviceId === service.id && (!isJob(service) || jobIteration === service.jobIteration),
    );
  }

  nameOf({ serviceAnnotations: { name }, slot }: Task): string {
    return slot > 0 ? `${name}.${slot}` : name;
  }

  /** Returns the tasks with a name such as `web.3`, optionally only those on one host. */
  tasksNamed(name: string, host?: string): Task[] {
    const nodes = host === undefined ? null : this.nodesOn(host).map(({ id }) => id);
    return this.tasks.filter((task) => this.nameOf(task) === name && (nodes?.includes(task.nodeId) ?? true));
  }

  desiredOf(service: Service): number {
    const { mode } = service.spec;
    if (mode.kind === 'replicated') return mode.replicas;
    return mode.kind === 'replicated-job' ? mode.totalCompletions : this.tasksOf(service).filter(isWanted).length;
  }

  /** Returns true if `docker service ls` counts the task as running. */
  readonly isCounted = ({ status, desiredState, nodeId }: Task): boolean =>
    status.state === TaskState.running &&
    desiredState <= TaskState.running &&
    this.node(nodeId)?.status.state !== 'down';

  /** Returns true if the first run of the task's container goes on, even if it is paused. */
  readonly isAlive = ({ id }: Pick<Task, 'id'>): boolean => {
    this.alive ??= new Set(
      this.containers(this.machines, ['running', 'paused']).flatMap(({ taskId, isRerun }) => (isRerun ? [] : taskId)),
    );
    return this.alive.has(id);
  };

  /** Returns true if the managers count the task as running, and are right. */
  readonly runs = (task: Task): boolean => this.isCounted(task) && this.isAlive(task);

  /** Returns true if the task is wanted, and its container executes and has passed its first health check. */
  readonly executes = (task: Task): boolean => {
    this.executing ??= new Map(this.containers().flatMap((one) => (one.isRerun ? [] : [[one.taskId, one] as const])));
    const health = this.executing.get(task.id)?.health.status;
    const isUnproven = health === 'starting' || (health === 'unhealthy' && task.status.state === TaskState.starting);
    const isAwaited = task.desiredState === TaskState.complete || this.node(task.nodeId)?.status.state !== 'down';
    return this.executing.has(task.id) && !isUnproven && isWanted(task) && isAwaited;
  };

  /** A container whose task this store lacks may be newer than the store or older, so it may count or not. */
  isRunningCount(service: Service | readonly Service[], count: number): boolean {
    const services = [service].flat();
    const listed = this.tasks.filter(
      (task) => services.some(({ id }) => task.serviceId === id) && this.executes(task),
    ).length;
    if (count <= listed) return count === listed;
    const unlisted = this.containers().filter(
      ({ config, taskId }) =>
        services.some(({ spec }) => config.name.startsWith(`${spec.annotations.name}.`)) &&
        !this.manager?.store.get('task', taskId!),
    );
    return count <= listed + unlisted.length;
  }

  /** A paused task is not missing, and neither is one whose start has not been reported. */
  lacksTasks(service: Service): boolean {
    const isThere = (task: Task): boolean => this.runs(task) || this.executes(task);
    return !isJob(service) && this.tasksOf(service).filter(isThere).length < this.desiredOf(service);
  }
}

const leads = (machine: Machine): boolean =>
  machine.swarm.manager?.isLeading === true && raftOf(machine)?.role === 'leader';

function byAuthority(a: Machine, b: Machine): number {
  const [own, others] = [raftOf(a)!, raftOf(b)!];
  const byTerm = others.term - own.term;
  if (leads(a) || leads(b)) return Number(leads(b)) - Number(leads(a)) || byTerm;
  return others.log.applied - own.log.applied || byTerm;
}
