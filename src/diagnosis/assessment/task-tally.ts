/**
 * Counts the tasks of each service across successive snapshots. Each task is judged alone, and judged again only if
 * its row, its container, its node or its host's contact has changed. Its old verdict is then counted out, and the new
 * one in.
 */
import { cached } from '../../lib/cached.ts';
import { changedRows } from '../../lib/row-changes.ts';
import { rowWith } from '../../protocol/row-positions.ts';
import {
  type ContainerView,
  type MachineView,
  networkKeys,
  type Snapshot,
  type TaskView,
} from '../../protocol/snapshot.ts';
import { hidesHosts, type Known } from './known.ts';
import { isMissed, type NodeAssessments, nodeWithId } from './nodes.ts';
import { type ActualState, actualState, isAlive, isReliedOn, isStopping, type LiveContainer } from './task-state.ts';

export interface TaskAssessment {
  serviceId: string | null;
  /** Absent if the managers have no record of the container's task. */
  task: TaskView | undefined;
  live: LiveContainer | undefined;
  actual: Known<ActualState>;
  /** It runs, and the managers know of it and want it. */
  isConfirmed: boolean;
  /** It is listed as running on a node that is in doubt. */
  isInDoubt: boolean;
  /** The host on which it runs, even if it is old. Where that is unknown, the one on which the managers rely for it. */
  runsOn: string | null;
}

/** The sums over one service's tasks. `ServiceAssessment` explains them. */
export class ServiceTally {
  readonly actual: Record<Known<ActualState>, number> = { running: 0, old: 0, paused: 0, dead: 0, none: 0, unknown: 0 };
  readonly hosts = new Map<string, number>();
  readonly withoutContainer = new Map<string, number>();
  all = 0;
  confirmed = 0;
  inDoubt = 0;
  listed = 0;
  finished = 0;

  count({ task, actual, isConfirmed, isInDoubt, runsOn }: TaskAssessment, by: 1 | -1): void {
    this.all += by;
    this.actual[actual] += by;
    if (isConfirmed) this.confirmed += by;
    if (isInDoubt) this.inDoubt += by;
    if (runsOn !== null) addTo(this.hosts, runsOn, by);
    if (!task) return;
    if (task.state === 'running') this.listed += by;
    if (task.state === 'complete' && task.desiredState === 'shutdown' && task.successor === null) this.finished += by;
    if (task.containerId === null && task.nodeId !== null) addTo(this.withoutContainer, task.nodeId, by);
  }
}

export interface TalliedState {
  snapshot: Snapshot;
  nodes: NodeAssessments;
}

export class TaskTally {
  readonly byTask = new Map<string, TaskAssessment>();
  readonly byService = new Map<string | null, ServiceTally>();
  #dead: readonly TaskView[] = [];
  readonly #deadRows = new Set<TaskView>();
  readonly #rows = new Map<string, TaskView>();
  readonly #containers = new Map<string, LiveContainer>();
  readonly #idsByNode = new Map<string | null, Set<string>>();
  /** The tasks that have a container and no row. Their service is read from the network's endpoints. */
  readonly #unlisted = new Set<string>();

  /** The tasks whose `actual` is `dead`, by host and name. It is the same list until one changes. */
  get dead(): readonly TaskView[] {
    return this.#dead;
  }

  /** Moves from `before`, which must be the state of the last call. Returns the ids of the services that it touched. */
  update(now: TalliedState, before: TalliedState | undefined): Set<string | null> {
    const stale = new Set<string>();
    this.#followTasks(now.snapshot, before?.snapshot, stale);
    this.#followContainers(now, before, stale);
    this.#followNodes(now.snapshot, before?.snapshot, stale);
    if (before && hidesHosts(before.snapshot) !== hidesHosts(now.snapshot))
      for (const id of this.byTask.keys()) stale.add(id);
    if (before?.snapshot.network?.endpoints !== now.snapshot.network?.endpoints)
      for (const id of this.#unlisted) stale.add(id);
    const touched = new Set<string | null>();
    for (const id of stale) {
      const [old, fresh] = [this.byTask.get(id), this.#judge(id, now)];
      if (fresh) this.byTask.set(id, fresh);
      else this.byTask.delete(id);
      if (fresh && !fresh.task) this.#unlisted.add(id);
      else this.#unlisted.delete(id);
      if (old) touched.add(this.#count(old, -1));
      if (fresh) touched.add(this.#count(fresh, 1));
    }
    const isSame = this.#dead.length === this.#deadRows.size && this.#dead.every((task) => this.#deadRows.has(task));
    if (!isSame) this.#dead = [...this.#deadRows].sort(byHostAndName);
    return touched;
  }

  #followTasks({ tasks }: Snapshot, before: Snapshot | undefined, stale: Set<string>): void {
    const { removed, added } = changedRows(before?.tasks ?? [], tasks);
    for (const { id, nodeId } of removed) {
      this.#rows.delete(id);
      this.#idsByNode.get(nodeId)?.delete(id);
      stale.add(id);
    }
    for (const task of added) {
      this.#rows.set(task.id, task);
      cached(this.#idsByNode, task.nodeId, () => new Set()).add(task.id);
      stale.add(task.id);
    }
  }

  #followContainers({ snapshot, nodes }: TalliedState, before: TalliedState | undefined, stale: Set<string>): void {
    const machines = changedRows(before?.snapshot.machines ?? [], snapshot.machines);
    const [earlier, later] = [containersByHost(machines.removed), containersByHost(machines.added)];
    for (const host of new Set([...earlier.keys(), ...later.keys()])) {
      const { removed, added } = changedRows(earlier.get(host) ?? [], later.get(host) ?? []);
      for (const container of removed) {
        if (container.taskId === null || this.#containers.get(container.taskId)?.container !== container) continue;
        this.#containers.delete(container.taskId);
        stale.add(container.taskId);
      }
      for (const container of added) {
        if (container.taskId === null || !isAlive(container)) continue;
        this.#containers.set(container.taskId, { container, host });
        stale.add(container.taskId);
      }
    }
    if (!before || before.nodes === nodes) return;
    for (const { name, containers } of snapshot.machines)
      if (nodes.get(name) !== before.nodes.get(name))
        for (const { taskId } of containers) if (taskId) stale.add(taskId);
  }

  #followNodes(snapshot: Snapshot, before: Snapshot | undefined, stale: Set<string>): void {
    if (!before) return;
    const { removed, added } = changedRows(before.nodes, snapshot.nodes);
    for (const { id } of [...removed, ...added]) {
      const [was, is] = [nodeWithId(before, id), nodeWithId(snapshot, id)];
      if (was?.state === is?.state && isMissed(was) === isMissed(is)) continue;
      for (const task of this.#idsByNode.get(id) ?? []) stale.add(task);
    }
  }

  #judge(id: string, { snapshot, nodes }: TalliedState): TaskAssessment | undefined {
    const [task, live] = [this.#rows.get(id), this.#containers.get(id)];
    const node = nodeWithId(snapshot, task?.nodeId);
    if (hidesHosts(snapshot)) {
      if (!task) return undefined;
      const isListed = task.state === 'running';
      const isInDoubt = isListed && isMissed(node);
      const runsOn = isListed && !isInDoubt && node?.state !== 'down' && !isStopping(task) ? task.machine : null;
      const { serviceId } = task;
      return { serviceId, task, live: undefined, actual: 'unknown', isConfirmed: false, isInDoubt, runsOn };
    }
    if (!task && !live) return undefined;
    const actual = actualState(task, node, live?.container, live && nodes.get(live.host));
    const runsOn = live && (actual === 'running' || actual === 'old') ? live.host : null;
    const endpoint =
      !task && live && runsOn !== null
        ? rowWith(snapshot.network?.endpoints ?? [], networkKeys.endpoints, live.container.id)
        : undefined;
    const serviceId = task?.serviceId ?? endpoint?.service ?? null;
    const isConfirmed = actual === 'running' && task !== undefined && isReliedOn(task);
    return { serviceId, task, live, actual, isConfirmed, isInDoubt: false, runsOn };
  }

  #count(assessed: TaskAssessment, by: 1 | -1): string | null {
    const { serviceId, task, actual } = assessed;
    const tally = cached(this.byService, serviceId, () => new ServiceTally());
    tally.count(assessed, by);
    if (tally.all === 0) this.byService.delete(serviceId);
    if (task?.serviceId && actual === 'dead') this.#deadRows[by > 0 ? 'add' : 'delete'](task);
    return serviceId;
  }
}

const containersByHost = (machines: readonly MachineView[]): Map<string, readonly ContainerView[]> =>
  new Map(machines.map(({ name, power, containers }) => [name, power ? containers : []]));

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

const byHostAndName = (a: TaskView, b: TaskView): number =>
  compare(a.machine ?? '', b.machine ?? '') ||
  compare(a.serviceName, b.serviceName) ||
  a.slot - b.slot ||
  compare(a.id, b.id);

function addTo(counts: Map<string, number>, key: string, by: number): void {
  const count = (counts.get(key) ?? 0) + by;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
