/**
 * `Situation` is the input of every rule and story detector: one snapshot, the history that led to it, and shared
 * queries on both, which are computed on first use. A "machine" is a host, and a "node" is its entry in the swarm. A
 * task is "wanted" while its desired state is Ready, Running or Complete.
 */

import { cached } from '../../../lib/cached.ts';
import type { ConnectionView } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { QuorumFigures } from '../../../protocol/finding.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import { rowWith } from '../../../protocol/row-positions.ts';
import type {
  ContainerView,
  MachineView,
  NodeView,
  ServiceView,
  Snapshot,
  TaskView,
} from '../../../protocol/snapshot.ts';
import type { Assessment } from '../../assessment/assess.ts';
import { assess, countsOf } from '../../assessment/assess.ts';
import type { Known } from '../../assessment/known.ts';
import { hidesHosts } from '../../assessment/known.ts';
import type { Quorum } from '../../assessment/quorum.ts';
import type { ServiceAssessment } from '../../assessment/services.ts';
import { isUp } from '../../assessment/task-state.ts';
import { liveContainer } from '../actual-state.ts';
import type { EventRef } from '../history/event-ref.ts';
import { SECOND } from '../history/event-ref.ts';
import type { History } from '../history/history.ts';
import type { ServiceRecord } from '../history/service-history.ts';
import { predecessorOf, type TaskRecord } from '../history/task-record.ts';
import { type AbsentNode, absentNodes, hasDeparted, lostMembers } from './absent-nodes.ts';
import { type DeadTask, deadTasks } from './dead-tasks.ts';
import type { Key, Observations } from './observations.ts';
import { findOverloads, type Overload } from './overloads.ts';
import { type ReturnedMachine, returnedMachines } from './returned-nodes.ts';
import type { FilterCaches } from './selections.ts';
import { type SlotFailure, slotFailures } from './slot-failures.ts';
import { isRunning, isWanted, type TaskIndex } from './task-index.ts';

/** A wanted task whose container runs and has failed its latest health check. */
export interface FailingCheck {
  task: TaskView;
  since: Micros;
  output: string;
}

/** A task that the managers count as running, while its container is paused. */
export interface PausedTask {
  task: TaskView;
  container: ContainerView;
}

const POLLED_WITHIN: Micros = 5 * SECOND;

export class Situation implements Observations {
  readonly snapshot: Snapshot;
  readonly history: History;
  readonly tasks: TaskIndex;
  readonly now: Micros;
  readonly assessment: Assessment;
  /** The assessment's quorum. While no manager runs, it also counts the members that only the history knows. */
  readonly reach: Quorum;
  /** The latest command or fault. A real swarm shows only their effects. */
  readonly lastInput: Known<EventRef | null>;
  /** How much later than its cause an event may be seen. A real swarm is read at intervals. */
  readonly reportLag: Micros;
  readonly isWatched: boolean;
  readonly #caches: FilterCaches;
  #absent?: AbsentNode[];
  #returned?: ReturnedMachine[];
  #overloads?: Overload[];
  #dead?: DeadTask[];
  #servicesWithUnknownTasks?: Set<string>;
  #servicesWithStaleCount?: Set<string | null>;
  #paused?: PausedTask[];
  #failingChecks?: FailingCheck[];
  readonly #failures = new Map<string, SlotFailure[]>();

  /** `tasks` must be up to date with this snapshot. */
  constructor(snapshot: Snapshot, history: History, tasks: TaskIndex, caches: FilterCaches) {
    this.snapshot = snapshot;
    this.history = history;
    this.tasks = tasks;
    this.now = snapshot.now;
    this.#caches = caches;
    const isPolled = hidesHosts(snapshot);
    this.lastInput = isPolled ? 'unknown' : history.lastInput;
    this.isWatched = isPolled;
    this.reportLag = isPolled ? POLLED_WITHIN : 0;
    this.assessment = assess(snapshot);
    this.reach = withLostMembers(this.assessment.quorum, lostMembers(snapshot, history).length);
  }

  get quorum(): QuorumFigures {
    const { group, total, needed } = this.reach;
    return { reachable: group.length, total, needed };
  }

  /** The stale leader, unless it is frozen. One that runs will step down by itself. */
  get runningStaleLeader(): string | null {
    const { staleLeader } = this.reach;
    return this.machineNamed(staleLeader)?.troubles?.paused ? null : staleLeader;
  }

  /** A leader reaches a majority, so the swarm can react. */
  get hasLeader(): boolean {
    return this.reach.leader !== null;
  }

  /** The recent connections between clients, containers and services, with their failures. */
  get connections(): readonly ConnectionView[] {
    return this.snapshot.network?.connections ?? [];
  }

  /** Returns when a request on this connection last failed, or 0 if its requests no longer count as failing. */
  lastFailureOn(connection: string): Micros {
    return this.assessment.failing.get(connection)?.lastAt ?? 0;
  }

  readonly machineNamed = (name: Key): MachineView | undefined => rowWith(this.snapshot.machines, nameOf, name ?? '');

  readonly nodeWithId = (id: Key): NodeView | undefined => rowWith(this.snapshot.nodes, idOf, id ?? '');

  /** Returns a task's container on a machine, in whatever state. */
  containerOf(taskId: string, machine: Key): ContainerView | undefined {
    return this.machineNamed(machine)?.containers.find((container) => container.taskId === taskId);
  }

  /** The machines that are managers by their certificate, or that run Raft. */
  get managers(): readonly MachineView[] {
    return this.#caches.managers.select(this.snapshot.machines, ({ role, raft }) => role === 'manager' || raft);
  }

  /** The machines with a fault of their disk, clock, firewall or MTU, and the frozen ones. */
  get faultyMachines(): readonly MachineView[] {
    return this.#caches.faulty.select(
      this.snapshot.machines,
      ({ troubles, mtu, closedPorts, filteredPorts }) => troubles || mtu || closedPorts.length > 0 || filteredPorts,
    );
  }

  /**
   * The machines with a container that fails its health check, is paused, is being stopped, has outlived its task, or
   * was given a Docker option as an argument.
   */
  get withAbnormalContainers(): readonly MachineView[] {
    return this.#caches.withAbnormalContainers.select(this.snapshot.machines, ({ containers }) =>
      containers.some(
        ({ state, failedCheck, stopping, strayOption, isRerun }) =>
          failedCheck || isRerun || stopping || strayOption || state === 'paused',
      ),
    );
  }

  /** The machines whose node the managers do not list. */
  get unlistedMachines(): readonly MachineView[] {
    const { machines, nodes } = this.snapshot;
    return this.#caches.unlisted.select(machines, ({ nodeId }) => nodeId && !this.nodeWithId(nodeId), [nodes]);
  }

  /** The nodes whose availability is Pause or Drain. */
  get inactiveNodes(): readonly NodeView[] {
    return this.#caches.inactive.select(this.snapshot.nodes, ({ availability }) => availability !== 'active');
  }

  get emptyNodes(): readonly NodeView[] {
    const { nodes, tasks } = this.snapshot;
    return this.#caches.empty.select(nodes, ({ id }) => this.tasks.countOn(id) === 0, [tasks]);
  }

  serviceWithId(id: Key): ServiceView | undefined {
    return rowWith(this.snapshot.services, idOf, id ?? '');
  }

  historyOf({ id }: ServiceView): ServiceRecord | undefined {
    return this.history.service(id);
  }

  /** Returns the recent tasks of each of a service's slots, oldest first. */
  slotsOf(serviceId: Key): TaskRecord[][] {
    return [...(this.history.service(serviceId)?.slots.values() ?? [])];
  }

  /** Returns the recent tasks of all of a service's slots. */
  taskRecordsOf(serviceId: Key): TaskRecord[] {
    return this.slotsOf(serviceId).flat();
  }

  taskRecordOf({ id }: TaskView): TaskRecord | undefined {
    return this.history.task(id);
  }

  /** The nodes that have failed, are cut off or have left. */
  get absent(): AbsentNode[] {
    this.#absent ??= absentNodes(this);
    return this.#absent;
  }

  /** Returns true if only the node's entry is left, so that it can never take a task again. */
  isGone(nodeId: string): boolean {
    return this.absent.some(({ id, outage }) => id === nodeId && (hasDeparted(outage) || outage === 'machine-removed'));
  }

  /** Returns true if the task's container runs, and the task waits for its first health check to pass. */
  readonly awaitsHealthCheck = (task: TaskView): boolean => this.#healthOfStarting(task) === 'starting';

  /** Returns true if the task is held for the restart delay, which neither a drain nor the updater applies. */
  readonly awaitsRestartDelay = (task: TaskView): boolean => {
    const record = this.taskRecordOf(task);
    const isDrained = this.nodeWithId(predecessorOf(record)?.nodeId)?.availability === 'drain';
    return task.desiredState === 'ready' && !record?.isOfUpdate && !isDrained;
  };

  /** Returns true if its first health check has passed, which the leader does not know yet. */
  readonly hasPassedCheck = (task: TaskView): boolean => this.#healthOfStarting(task) === 'healthy';

  /** Returns true if the task is being stopped, because its health check has never passed. */
  readonly hasFailedCheck = (task: TaskView): boolean => this.#healthOfStarting(task) === 'unhealthy';

  #healthOfStarting({ id, state, machine }: TaskView): ContainerView['health'] {
    if (state !== 'starting') return undefined;
    const container = this.containerOf(id, machine);
    return container?.state === 'running' ? container.health : undefined;
  }

  /** The hosts whose fault was repaired recently. */
  get returned(): ReturnedMachine[] {
    this.#returned ??= returnedMachines(this, this.absent);
    return this.#returned;
  }

  failuresOf(service: ServiceView): SlotFailure[] {
    return cached(this.#failures, service.id, () =>
      slotFailures(service, this.historyOf(service), this.tasks, this.now),
    );
  }

  get overloads(): Overload[] {
    this.#overloads ??= findOverloads(this);
    return this.#overloads;
  }

  /** The tasks that the managers count as running, although their containers no longer run. */
  get deadTasks(): DeadTask[] {
    this.#dead ??= deadTasks(this, this.absent);
    return this.#dead;
  }

  countsOf(service: ServiceView): ServiceAssessment {
    return countsOf(this.snapshot, service);
  }

  /** Counts the tasks of a service that really run, as far as that is known. */
  runningCount(service: ServiceView): number {
    return this.countsOf(service).count;
  }

  /** Returns true if the managers count the task as running, and nothing shows that they are wrong. */
  readonly runs = (task: TaskView): boolean => isRunning(task) && !this.assessment.deadTasks.includes(task);

  /** Counts the task containers on machines that are Down. The managers still wait for those of jobs. */
  countOldContainers(machines: readonly MachineView[]): number {
    const isOld = ({ state, taskId }: ContainerView): boolean => {
      const task = this.tasks.get(taskId ?? '');
      return state === 'running' && taskId !== null && task?.desiredState !== 'complete';
    };
    return machines.reduce((sum, { power, containers }) => sum + (power ? containers.filter(isOld).length : 0), 0);
  }

  /**
   * The ids of the services whose count in `docker service ls` is too high: it includes tasks that an absent node last
   * reported as running, although they are unwanted or their node is Down.
   */
  get servicesWithStaleCount(): ReadonlySet<string | null> {
    const staleTasksOn = ({ id, node }: AbsentNode): TaskView[] => {
      const isGivenUp = (task: TaskView): boolean =>
        !isWanted(task) || (node?.state === 'down' && task.desiredState === 'running');
      return this.tasks.on(id).filter((task) => task.state === 'running' && isGivenUp(task));
    };
    this.#servicesWithStaleCount ??= new Set(this.absent.flatMap(staleTasksOn).map(({ serviceId }) => serviceId));
    return this.#servicesWithStaleCount;
  }

  /** Returns true if the task is up on its host, whether or not the managers have heard of that. */
  hasContainer(task: TaskView): boolean {
    const container = liveContainer(task, this.machineNamed(task.machine));
    return container !== undefined && isUp(container, task);
  }

  /** The names of the services with a running container whose task the store lacks. It reads every container. */
  get servicesWithUnknownTasks(): ReadonlySet<string> {
    if (this.#servicesWithUnknownTasks) return this.#servicesWithUnknownTasks;
    this.#servicesWithUnknownTasks = new Set();
    for (const { power, containers } of this.snapshot.machines)
      for (const { name, state, taskId } of power ? containers : [])
        if (state === 'running' && taskId !== null && !this.tasks.get(taskId))
          this.#servicesWithUnknownTasks.add(name.slice(0, name.indexOf('.')));
    return this.#servicesWithUnknownTasks;
  }

  get pausedTasks(): PausedTask[] {
    this.#paused ??= this.withAbnormalContainers.flatMap(({ power, containers }) =>
      containers.flatMap((container) => {
        const task = power && container.state === 'paused' ? this.tasks.get(container.taskId ?? '') : undefined;
        return task && isRunning(task) ? { task, container } : [];
      }),
    );
    return this.#paused;
  }

  get failingChecks(): FailingCheck[] {
    this.#failingChecks ??= this.withAbnormalContainers.flatMap(({ power, containers }) =>
      containers.flatMap(({ state, taskId, failedCheck }) => {
        const task = this.tasks.get(taskId ?? '');
        return power && state === 'running' && failedCheck && task && isWanted(task) ? { task, ...failedCheck } : [];
      }),
    );
    return this.#failingChecks;
  }
}

const withLostMembers = (quorum: Quorum, lost: number): Quorum =>
  lost === 0 ? quorum : { ...quorum, total: quorum.total + lost, needed: majorityOf(quorum.total + lost) };

const idOf = ({ id }: { id: string }): string => id;
const nameOf = ({ name }: MachineView): string => name;
