/** One snapshot with its history, and the views of them that several rules and stories share. Each view is computed on first use. */
import type { Micros } from '../../protocol/events.ts';
import type { QuorumFigures } from '../../protocol/finding.ts';
import { type Reachability, reachabilityOf } from '../../protocol/reachability.ts';
import type { ContainerView, MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { type EventRef, earliest, refOf } from '../history/event-ref.ts';
import type { History } from '../history/history.ts';
import type { ServiceRecord } from '../history/service-history.ts';
import type { TaskRecord } from '../history/task-record.ts';
import { type AbsentNode, absentNodes, hasDeparted } from './absent-nodes.ts';
import { type ReturnedMachine, returnedMachines } from './returned-nodes.ts';
import { type SlotFailure, slotFailures } from './slot-failures.ts';
import { isRunning, isWanted, type TaskIndex } from './task-index.ts';

/** A task that the managers count as running, although its container does not run. */
export interface DeadTask {
  task: TaskView;
  since: EventRef | null;
  /** The absent node that it is on, if any. */
  on: AbsentNode | undefined;
}

/** A wanted task whose container runs and has failed its latest health check. */
export interface FailingCheck {
  task: TaskView;
  since: Micros;
  output: string;
}

export class Situation {
  readonly snapshot: Snapshot;
  readonly history: History;
  readonly tasks: TaskIndex;
  readonly now: Micros;
  readonly reach: Reachability;
  /** Only the Engine API is known, not the machines behind it. */
  readonly isWatched: boolean;
  #absent?: AbsentNode[];
  #returned?: ReturnedMachine[];
  #dead?: DeadTask[];
  #failingChecks?: FailingCheck[];
  readonly #failures = new Map<string, SlotFailure[]>();

  /** `tasks` must have followed the snapshot. */
  constructor(snapshot: Snapshot, history: History, tasks: TaskIndex) {
    this.snapshot = snapshot;
    this.history = history;
    this.tasks = tasks;
    this.now = snapshot.now;
    this.reach = reachabilityOf(snapshot);
    this.isWatched = snapshot.machines[0]?.known === 'node' || Boolean(snapshot.stale);
  }

  get quorum(): QuorumFigures {
    const { group, total, needed } = this.reach;
    return { reachable: group.length, total, needed };
  }

  /** A leader reaches a majority, so the swarm can react. */
  get hasLeader(): boolean {
    return this.reach.leader !== null;
  }

  readonly machineNamed = (name: string): MachineView | undefined => lookUp(this.snapshot.machines, 'name', name);

  readonly nodeWithId = (id: string): NodeView | undefined => lookUp(this.snapshot.nodes, 'id', id);

  serviceWithId(id: string): ServiceView | undefined {
    return lookUp(this.snapshot.services, 'id', id);
  }

  historyOf({ id }: ServiceView): ServiceRecord | undefined {
    return this.history.services.services.get(id);
  }

  recordOf({ id }: TaskView): TaskRecord | undefined {
    return this.history.services.tasks.get(id);
  }

  get absent(): AbsentNode[] {
    this.#absent ??= absentNodes(this.snapshot, this.reach, this.history, this.machineNamed);
    return this.#absent;
  }

  get returned(): ReturnedMachine[] {
    const { now, history, reach, absent, machineNamed, nodeWithId } = this;
    const { machines, quorum } = this.snapshot;
    const managers = quorum?.members.map(({ machine }) => machine) ?? [];
    this.#returned ??= returnedMachines({
      now,
      history,
      reach,
      managers,
      machines,
      absent,
      machineNamed,
      nodeWithId,
      hasNodes: quorum !== null,
    });
    return this.#returned;
  }

  failuresOf(service: ServiceView): SlotFailure[] {
    const found =
      this.#failures.get(service.id) ?? slotFailures(service, this.historyOf(service), this.tasks, this.now);
    this.#failures.set(service.id, found);
    return found;
  }

  /** Only a machine that has failed, or a container that has exited, can make the managers' count wrong. */
  get deadTasks(): DeadTask[] {
    this.#dead ??= this.isWatched ? [] : this.#findDeadTasks();
    return this.#dead;
  }

  get failingChecks(): FailingCheck[] {
    this.#failingChecks ??= this.snapshot.machines.flatMap(({ power, containers }) =>
      notableAmong(containers).flatMap(({ state, taskId, failedCheck }) => {
        const task = this.tasks.get(taskId ?? '');
        return power && state === 'running' && failedCheck && task && isWanted(task) ? { task, ...failedCheck } : [];
      }),
    );
    return this.#failingChecks;
  }

  #findDeadTasks(): DeadTask[] {
    const dead = new Map<string, DeadTask>();
    const absent = new Map(this.absent.map((node) => [node.id, node]));
    const add = (task: TaskView | undefined, since: EventRef | null): void => {
      if (!task || !isRunning(task) || dead.has(task.id) || this.nodeWithId(task.nodeId ?? '')?.state === 'down')
        return;
      const on = absent.get(task.nodeId ?? '');
      const failure = this.recordOf(task)?.failure;
      dead.set(task.id, { task, on, since: failure ? refOf(failure) : earliest([on?.since, since]) });
    };
    for (const { id, machine, outage } of this.absent)
      if (!machine?.power || hasDeparted(outage)) for (const task of this.tasks.on(id)) add(task, null);
    for (const { name, containers } of this.snapshot.machines)
      for (const { state, taskId } of notableAmong(containers))
        if (state === 'exited')
          add(this.tasks.get(taskId ?? ''), this.history.nodes.machines.get(name)?.halted ?? null);
    return [...dead.values()];
  }
}

const notableByList = new WeakMap<readonly ContainerView[], ContainerView[]>();

/** Returns the containers that have exited or fail their health check. */
function notableAmong(containers: readonly ContainerView[]): ContainerView[] {
  let notable = notableByList.get(containers);
  if (!notable) {
    notable = containers.filter(({ state, failedCheck }) => state === 'exited' || failedCheck);
    notableByList.set(containers, notable);
  }
  return notable;
}

const indexes = new WeakMap<readonly object[], Map<unknown, object>>();

/** Each list is always looked up by the same field. */
function lookUp<Row extends object, Field extends keyof Row>(
  rows: readonly Row[],
  field: Field,
  key: Row[Field],
): Row | undefined {
  let index = indexes.get(rows);
  if (!index) {
    index = new Map();
    for (const row of rows) index.set(row[field], row);
    indexes.set(rows, index);
  }
  return index.get(key) as Row | undefined;
}
