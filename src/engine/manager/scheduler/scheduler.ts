/**
 * The scheduler assigns PENDING tasks to nodes. Source: `swarmkit: manager/scheduler/scheduler.go`.
 *
 * It runs 50 ms after the last relevant commit, and at most 1 s after the first. Preassigned (global) tasks come first,
 * then all others, grouped by service and spec version. Nodes that pass all filters are ranked (`rankFor`) by recent
 * failures, then tasks of the service, then total tasks, with ties broken at random. The trace records each decision
 * and its reasons.
 *
 * The state holds only the waiting tasks and the failures. Per-node counts are derived from the store on first use.
 */

import { cached } from '../../../lib/cached.ts';
import type { EventPayloads, RankedNode } from '../../../protocol/event-payloads.ts';
import type { EventId, Micros, ObjectRef } from '../../../protocol/events.ts';
import { PLACEMENT } from '../../../protocol/replay.ts';
import { MAX_FAILURES, TRACED_NODES, TRACED_REJECTIONS } from '../../../protocol/scheduler-limits.ts';
import type { Setting } from '../../../protocol/settings.ts';
import type { Wait } from '../../../protocol/wait.ts';
import { milliseconds, seconds } from '../../kernel/time.ts';
import { aboutTasks, decisionOnTasks } from '../../store/concerned.ts';
import type { Task } from '../../store/objects.ts';
import { TaskState } from '../../store/objects.ts';
import type { StoreEvent, Transaction } from '../../store/store.ts';
import { taskRefs } from '../orchestrator/task.ts';
import type { LeaderContext, Subsystem } from '../subsystem.ts';
import { bestNode, buildTree, type DecisionTree, orderedNodes, spread } from './decision-tree.ts';
import type { FilterName } from './filter.ts';
import { hostname, NodeInfo } from './node-info.ts';
import { Pipeline } from './pipeline.ts';
import { preferenceDecision, settingBehind } from './placement-decisions.ts';
import { Rankings } from './rankings.ts';
import { requirementsOf, requirementText } from './rejection.ts';

type Decision = EventPayloads['scheduler.decision'];

/** The quiet time after a commit before scheduling, and the longest that scheduling is delayed. */
const DEBOUNCE: Micros = milliseconds(50);
const MAX_LATENCY: Micros = seconds(1);
/** How long a failure counts against a node. */
const MONITOR_FAILURES: Micros = seconds(5 * 60);
/** How many node comparisons are traced per turn. Beyond that, decisions are traced without detail. */
const TRACED_COMPARISONS = 20_000;
/** The base that packs the three ranking criteria into one number. Task counts stay below it. */
const LEVEL = 2 ** 22;

export interface SchedulerState {
  /** The tasks without a node, each with the cause of its wait, which is 0 once a search has failed. */
  unassigned: Map<string, EventId>;
  /** PENDING tasks of global services: their node is given, but has to be checked. */
  pendingPreassigned: Map<string, EventId>;
  /** Tasks whose node the scheduler did not choose. Their failures do not count against the node. */
  preassigned: Set<string>;
  /** The tasks for which a search has failed: since when, and the setting that most stands in the way. */
  unfit: Map<string, { since: Micros; setting: Setting | null }>;
  /** Times of failures per node and `service:version`. */
  failures: Map<string, Map<string, Micros[]>>;
  debounce: { timer: number; since: Micros } | null;
  /** True if something has changed that calls for a scheduling pass. */
  tickRequired: boolean;
  /** The last node change or release of resources that made another search worthwhile. */
  retryCause: EventId;
}

/** Tasks of one service and spec version, which share one search. */
interface Group {
  readonly tasks: Task[];
  readonly pipeline: Pipeline;
  readonly candidates: number;
  readonly refusals: Partial<Record<FilterName, number>>;
  readonly level: Level;
}

/** Scores a node for the ranking. Lower is better. */
type Level = (info: NodeInfo) => number;

export class Scheduler implements Subsystem<SchedulerState> {
  readonly name = 'scheduler';
  readonly state: SchedulerState;
  private readonly context: LeaderContext;
  private builtNodes: Map<string, NodeInfo> | null = null;
  /** Tasks of each service on all nodes. */
  private readonly totals = new Map<string, number>();
  /** The comparisons that may still be traced in this turn. */
  private tracing = 0;
  /** Exists only during a turn, from the first decision that uses it. */
  private rankings: Rankings | null = null;

  /** The result of `waits`, until the next commit or turn. */
  private reported: Wait[] | null = null;

  constructor(context: LeaderContext, state?: SchedulerState) {
    this.context = context;
    this.state = state ?? {
      unassigned: new Map(),
      pendingPreassigned: new Map(),
      preassigned: new Set(),
      unfit: new Map(),
      failures: new Map(),
      debounce: null,
      tickRequired: false,
      retryCause: 0,
    };
  }

  start(): void {
    for (const task of this.context.store.all('task')) {
      if (task.status.state !== TaskState.pending || task.desiredState > TaskState.complete) continue;
      this.enqueue(task);
    }
    this.context.requestWrite(this.name);
  }

  onCommit(events: readonly StoreEvent[]): void {
    const { state } = this;
    this.reported = null;
    for (const event of events) {
      if (event.kind === 'task') this.taskChanged(event);
      else if (event.kind === 'node') this.nodeChanged(event);
    }
    if (state.tickRequired) this.debounce();
  }

  timer(): void {
    this.state.debounce = null;
    this.context.requestWrite(this.name);
  }

  write(transaction: Transaction): void {
    this.state.tickRequired = false;
    this.tracing = TRACED_COMPARISONS;
    this.checkPreassigned(transaction);
    this.tick(transaction);
    this.rankings = null;
    this.reported = null;
  }

  waits(): readonly Wait[] {
    const { store } = this.context;
    const { unfit } = this.state;
    const pending = (id: string): Task | [] => {
      const task = store.get('task', id);
      return task && task.desiredState <= TaskState.complete ? task : [];
    };
    this.reported ??= [...Map.groupBy([...unfit.keys()].flatMap(pending), ({ serviceId }) => serviceId).values()].map(
      (tasks) => ({
        ...aboutTasks(tasks, store),
        ...unfit.get(tasks[0]!.id)!,
        reason: 'eligible-node',
        count: tasks.length,
        until: null,
      }),
    );
    return this.reported;
  }

  // ---- following the store

  /** Updates the waiting lists and the per-node counts. Cases: removed, not yet PENDING, ended, assigned, PENDING. */
  private taskChanged({ action, object: task, old }: StoreEvent<'task'>): void {
    if (action === 'remove' || task.status.state > TaskState.pending) this.state.unfit.delete(task.id);
    if (action === 'remove') {
      if (this.forget(task)) this.retry();
      return;
    }
    if (task.status.state < TaskState.pending) return;
    if (task.status.state > TaskState.running) {
      if (!old || old.status.state > TaskState.running || old.status.state < TaskState.pending) return;
      if (task.status.state === TaskState.failed || task.status.state === TaskState.rejected) this.recordFailure(task);
      this.forget(task);
      this.retry();
      return;
    }
    if (task.status.state > TaskState.pending) {
      this.nodes.get(task.nodeId)?.addTask(task);
      return;
    }
    if (old?.status.state === TaskState.pending && old.desiredState === task.desiredState) {
      // Writing the explanation triggers one more search, this time without the group's tasks that found a node.
      if (task.nodeId === '') this.retry();
      return;
    }
    this.enqueue(task);
    this.state.tickRequired = true;
  }

  private nodeChanged({ action, object: node }: StoreEvent<'node'>): void {
    if (action === 'remove') {
      this.nodes.get(node.id)?.leave();
      this.nodes.delete(node.id);
      this.state.failures.delete(node.id);
      return;
    }
    const info = this.nodes.get(node.id);
    if (info) info.setNode(node);
    else this.nodes.set(node.id, new NodeInfo(node, this.totals));
    this.retry();
  }

  private enqueue(task: Task): void {
    const { state } = this;
    if (task.nodeId === '') {
      state.unassigned.set(task.id, this.context.cause);
      return;
    }
    state.preassigned.add(task.id);
    state.pendingPreassigned.set(task.id, this.context.cause);
  }

  /** Removes a task from all lists. Returns true if it held resources on a node. */
  private forget(task: Task): boolean {
    this.state.unassigned.delete(task.id);
    this.state.preassigned.delete(task.id);
    this.state.pendingPreassigned.delete(task.id);
    return this.nodes.get(task.nodeId)?.removeTask(task.id) ?? false;
  }

  /** Retries the waiting tasks after a change that may help them. */
  private retry(): void {
    const { state } = this;
    if (state.unassigned.size === 0 && state.pendingPreassigned.size === 0) return;
    state.tickRequired = true;
    state.retryCause = this.context.cause;
  }

  private debounce(): void {
    const { state, context } = this;
    const { now } = context;
    const since = state.debounce?.since ?? now;
    if (state.debounce) context.cancel(state.debounce.timer);
    if (now - since > MAX_LATENCY) {
      state.debounce = null;
      context.requestWrite(this.name);
      return;
    }
    state.debounce = { timer: context.schedule(this.name, DEBOUNCE, 'debounce'), since };
  }

  /** The nodes with their tasks and resources, in join order. */
  private get nodes(): Map<string, NodeInfo> {
    if (this.builtNodes) return this.builtNodes;
    const nodes = new Map<string, NodeInfo>();
    for (const node of this.context.store.all('node')) nodes.set(node.id, new NodeInfo(node, this.totals));
    for (const task of this.context.store.all('task')) {
      // Tasks past RUNNING hold no resources, and a PENDING task with a node is not confirmed yet.
      const { state } = task.status;
      if (state > TaskState.pending && state <= TaskState.running) nodes.get(task.nodeId)?.addTask(task);
    }
    this.builtNodes = nodes;
    return nodes;
  }

  /** The totals are counted when the nodes are first read. */
  private hasTasks(serviceId: string): boolean {
    return this.nodes.size > 0 && this.totals.has(serviceId);
  }

  // ---- failures

  private recordFailure(task: Task): void {
    const { failures, preassigned } = this.state;
    if (preassigned.has(task.id) || !this.nodes.has(task.nodeId)) return;
    const { now } = this.context;
    const ofNode = cached(failures, task.nodeId, () => new Map<string, Micros[]>());
    for (const [key, times] of ofNode) if (times.every((at) => now - at >= MONITOR_FAILURES)) ofNode.delete(key);
    const key = failureKey(task);
    ofNode.set(key, [...(ofNode.get(key) ?? []).filter((at) => now - at < MONITOR_FAILURES), now]);
  }

  private recentFailures(nodeId: string, key: string): number {
    const times = this.state.failures.get(nodeId)?.get(key);
    if (!times) return 0;
    const { now } = this.context;
    return times.filter((at) => now - at <= MONITOR_FAILURES).length;
  }

  // ---- preassigned tasks

  private checkPreassigned(transaction: Transaction): void {
    const { state, context } = this;
    for (const [id, cause] of state.pendingPreassigned) {
      const task = transaction.get('task', id);
      if (!task || task.status.state !== TaskState.pending) {
        state.pendingPreassigned.delete(id);
        continue;
      }
      const info = this.nodes.get(task.nodeId);
      if (!info) continue;
      const pipeline = new Pipeline(task, transaction);
      const because = cause || state.retryCause || context.cause;
      state.pendingPreassigned.set(id, 0);
      if (!pipeline.process(info)) {
        this.noteUnfit([task], pipeline, [info]);
        this.unfit(transaction, task, pipeline, pipeline.explain(), because);
        continue;
      }
      state.pendingPreassigned.delete(id);
      this.assign(transaction, task, info, 'scheduler confirmed task can run on preassigned node');
      const payload = { node: hostname(info), preassigned: true, candidates: 1 };
      context.begin('scheduler.decision', decisionRefs(task, info), payload, because);
      if (task.spec.placement.preferences.length > 0) context.decided(preferenceDecision(transaction, [task], false));
    }
  }

  // ---- tasks that need a node

  private tick(transaction: Transaction): void {
    const waiting: Task[] = [];
    for (const id of this.state.unassigned.keys()) {
      const task = transaction.get('task', id);
      if (task?.nodeId === '' && task.status.state === TaskState.pending) waiting.push(task);
      else this.state.unassigned.delete(id);
    }
    for (const tasks of Map.groupBy(waiting, failureKey).values()) this.scheduleGroup(transaction, tasks);
  }

  /** Filters the nodes once for tasks of one service and spec version, and places as many of the tasks as fit. */
  private scheduleGroup(transaction: Transaction, tasks: Task[]): void {
    const first = tasks[0]!;
    const { serviceId } = first;
    const { preferences } = first.spec.placement;
    const isSingle = tasks.length === 1 && preferences.length === 0;
    const isNewService = !this.hasTasks(serviceId);
    const level = this.rankFor(first, isSingle && isNewService);
    if (isSingle && this.placeByKeptRanking(transaction, first, level)) return;
    const pipeline = new Pipeline(first, transaction);
    const refusals: Partial<Record<FilterName, number>> = {};
    let candidates = 0;
    const tasksOn = isNewService ? () => 0 : (info: NodeInfo) => info.activeOf(serviceId);
    const nodes = isSingle ? this.nodes.values() : this.shuffledNodes();
    const tree = buildTree(nodes, tasksOn, preferences, (info) => {
      if (pipeline.process(info)) {
        candidates++;
        return true;
      }
      const refusal = pipeline.firstRejection(info)!;
      refusals[refusal] = (refusals[refusal] ?? 0) + 1;
      return false;
    });
    const group: Group = { tasks: tasks.toReversed(), pipeline, candidates, refusals, level };
    if (this.context.decisions.isSteered) this.repeatPlacements(transaction, group);
    if (group.tasks.length === 0) return this.explainPlacement(transaction, tasks, group);
    if (isSingle) this.placeOne(transaction, group, tree.nodes);
    else spread(tree, group.tasks.length, (leaf, count) => this.placeOnLeaf(transaction, group, leaf, count));
    this.explainPlacement(transaction, tasks, group);
    this.noSuitableNode(transaction, group);
  }

  /** Reports the settings that had a say in where these tasks went. */
  private explainPlacement(transaction: Transaction, tasks: readonly Task[], { refusals }: Group): void {
    const filters = Object.keys(refusals) as FilterName[];
    const hasPreferences = tasks[0]!.spec.placement.preferences.length > 0;
    if (filters.length === 0 && !hasPreferences) return;
    const placed = tasks.map(({ id }) => transaction.get('task', id)!).filter(({ nodeId }) => nodeId !== '');
    if (placed.length === 0) return;
    for (const filter of filters) {
      const setting = settingBehind(filter, placed[0]!, [...this.nodes.values()]);
      if (setting) this.context.decided(decisionOnTasks('nodes-excluded', placed, transaction, setting));
    }
    if (hasPreferences) this.context.decided(preferenceDecision(transaction, placed, true));
  }

  private noteUnfit(tasks: readonly Task[], { obstacles }: Pipeline, nodes: readonly NodeInfo[]): void {
    const { unfit } = this.state;
    const setting = obstacles.map((filter) => settingBehind(filter, tasks[0]!, nodes)).find(Boolean) ?? null;
    for (const { id } of tasks) unfit.set(id, { since: unfit.get(id)?.since ?? this.context.now, setting });
  }

  /**
   * Places a single task without searching all nodes. Returns false if the search is needed: to trace the decision in
   * detail, to explain why no node fits, or because every candidate has tasks or failures of the service.
   */
  private placeByKeptRanking(transaction: Transaction, task: Task, level: Level): boolean {
    if (this.tracing >= this.nodes.size || this.context.decisions.isSteered) return false;
    this.rankings ??= new Rankings(this.nodes.values(), transaction);
    const ranking = this.rankings.of(task);
    if (!ranking || this.tracing >= ranking.candidates) return false;
    // A node whose level is only its total of tasks ranks above all others.
    const isUniform = this.state.failures.size === 0 && !this.hasTasks(task.serviceId);
    const best = ranking.best(this.breakTie, isUniform ? undefined : (info) => level(info) === info.activeTasks);
    if (!best) return false;
    this.place(transaction, task, best, { node: hostname(best), candidates: ranking.candidates });
    return true;
  }

  private readonly breakTie = (equals: number): number => this.context.random('scheduler.ties').int(equals);

  /** In a replay that repeats a saved run, puts each task where it went then, if that node passes the filters. */
  private repeatPlacements(transaction: Transaction, group: Group): void {
    const nodes = [...this.nodes.values()];
    for (const task of group.tasks.toReversed()) {
      const host = this.context.decisions.expected(PLACEMENT, slotName(task));
      const info = host && nodes.find((one) => hostname(one) === host && group.pipeline.firstRejection(one) === null);
      if (!info) continue;
      group.tasks.splice(group.tasks.indexOf(task), 1);
      this.decide(transaction, group, task, info, nodes);
    }
  }

  /**
   * Ranks nodes by one number: fewer recent failures (counted from five), then fewer tasks of the service, then fewer
   * tasks in total.
   */
  private rankFor(task: Task, isFirstOfService: boolean): Level {
    const { serviceId } = task;
    if (this.state.failures.size === 0 && isFirstOfService) return (info) => info.activeTasks;
    if (this.state.failures.size === 0) return (info) => info.activeOf(serviceId) * LEVEL + info.activeTasks;
    const key = failureKey(task);
    return (info) => {
      const failures = this.recentFailures(info.node.id, key);
      const counted = failures >= MAX_FAILURES ? failures : 0;
      return (counted * LEVEL + info.activeOf(serviceId)) * LEVEL + info.activeTasks;
    };
  }

  /** Returns all nodes in random order, which breaks ties. */
  private shuffledNodes(): NodeInfo[] {
    return this.context.random('scheduler.ties').shuffle([...this.nodes.values()]);
  }

  /** Places a single task without preferences, which needs no sorting. */
  private placeOne(transaction: Transaction, group: Group, nodes: readonly NodeInfo[]): void {
    const best = bestNode(nodes, group.level, this.breakTie);
    if (best) this.decide(transaction, group, group.tasks.pop()!, best, nodes);
  }

  /**
   * Places up to `count` tasks of the group on the nodes of a leaf. The first pass fills each node to the level of the
   * next, and later passes go round-robin. The filters run again before every task.
   */
  private placeOnLeaf(transaction: Transaction, group: Group, leaf: DecisionTree, count: number): number {
    const { pipeline, level } = group;
    const nodes = orderedNodes(leaf, (info) => pipeline.process(info), level);
    const full = new Set<number>();
    let at = 0;
    let placed = 0;
    while (nodes.length > 0 && group.tasks.length > 0) {
      const task = group.tasks.pop()!;
      const info = nodes[at % nodes.length]!;
      this.decide(transaction, group, task, info, nodes);
      placed++;
      if (placed === count) return placed;
      if (at + 1 >= nodes.length || level(nodes[at + 1]!) < level(info)) at++;
      for (let tried = 0; full.has(at % nodes.length) || !pipeline.process(nodes[at % nodes.length]!); tried++) {
        if (tried === nodes.length) return placed;
        full.add(at % nodes.length);
        at++;
      }
    }
    return placed;
  }

  /** Places the task on `info`, with the reasons in the trace as long as this turn's tracing budget lasts. */
  private decide(transaction: Transaction, group: Group, task: Task, info: NodeInfo, nodes: readonly NodeInfo[]): void {
    const payload: Decision = { node: hostname(info), candidates: group.candidates };
    if (this.tracing >= nodes.length) {
      this.tracing -= nodes.length;
      payload.filters = group.refusals;
      payload.gates = group.pipeline.names;
      payload.requirements = requirementsOf(task);
      payload.demands = payload.requirements.map(requirementText);
      // A node that this group has just filled is rejected now, although it passed before.
      if (Object.keys(group.refusals).length > 0) {
        const refused = group.pipeline.refusals(this.nodes.values(), TRACED_REJECTIONS);
        this.tracing -= refused.length;
        payload.refused = refused.filter(([, filter]) => group.refusals[filter] !== undefined);
      }
      Object.assign(payload, this.ranking(group, task, info, nodes));
    }
    this.place(transaction, task, info, payload);
  }

  private place(transaction: Transaction, task: Task, info: NodeInfo, payload: Decision): void {
    const { state, context } = this;
    const cause = state.unassigned.get(task.id) || state.retryCause || context.cause;
    state.unassigned.delete(task.id);
    context.decisions.note(PLACEMENT, slotName(task), payload.node);
    this.assign(transaction, task, info, 'scheduler assigned task to node');
    context.begin('scheduler.decision', decisionRefs(task, info), payload, cause);
  }

  /** Returns the best nodes that still pass, with the chosen one ahead of its ties, and whether there was a tie. */
  private ranking(
    { level, pipeline }: Group,
    task: Task,
    chosen: NodeInfo,
    nodes: readonly NodeInfo[],
  ): Pick<Decision, 'ranking' | 'tie'> {
    const passing = nodes.filter((info) => info !== chosen && pipeline.firstRejection(info) === null);
    const levels = new Map(passing.map((info) => [info, level(info)]));
    const others = passing.sort((a, b) => levels.get(a)! - levels.get(b)!);
    const chosenLevel = level(chosen);
    const insertAt = others.findIndex((info) => levels.get(info)! >= chosenLevel);
    const ranking = others.toSpliced(insertAt < 0 ? others.length : insertAt, 0, chosen).slice(0, TRACED_NODES);
    return {
      ranking: ranking.map((info) => this.rank(info, task)),
      tie: others.some((info) => levels.get(info) === chosenLevel),
    };
  }

  /** Returns a node's ranking criteria: `[hostname, recent failures, tasks of the service, total tasks]`. */
  private rank(info: NodeInfo, task: Task): RankedNode {
    const failures = this.recentFailures(info.node.id, failureKey(task));
    return [hostname(info), failures, info.activeOf(task.serviceId), info.activeTasks];
  }

  private assign(transaction: Transaction, task: Task, info: NodeInfo, message: string): void {
    const assigned: Task = {
      ...task,
      nodeId: info.node.id,
      assignedGeneric: info.genericFor(task),
      status: { ...task.status, state: TaskState.assigned, message, err: '', timestamp: this.context.wallClock },
    };
    info.addTask(assigned);
    this.rankings?.nodeChanged(info);
    transaction.update(assigned);
  }

  /** Writes the explanation into the tasks that found no node. They are retried when nodes or tasks change. */
  private noSuitableNode(transaction: Transaction, { tasks, pipeline }: Group): void {
    const { state, context } = this;
    if (tasks.length > 0) this.noteUnfit(tasks.toReversed(), pipeline, [...this.nodes.values()]);
    const reasons = pipeline.explain();
    const explanation = reasons ? `no suitable node (${reasons})` : 'no suitable node';
    for (const task of tasks.toReversed()) {
      const cause = state.unassigned.get(task.id) || state.retryCause || context.cause;
      const service = transaction.get('service', task.serviceId);
      const stale = service !== undefined && service.specVersion > task.specVersion;
      if (!service || (stale && task.desiredState >= TaskState.shutdown)) {
        state.unassigned.delete(task.id);
        if (service) this.shutDownStale(transaction, task, cause);
        continue;
      }
      // Simplified: waiting tasks of older spec versions are tried again. SwarmKit drops them here, which leaves those
      // that are not dirty waiting forever.
      state.unassigned.set(task.id, 0);
      this.unfit(transaction, task, pipeline, explanation, cause);
    }
  }

  private shutDownStale(transaction: Transaction, task: Task, cause: EventId): void {
    const status = { ...task.status, state: TaskState.shutdown, err: '', timestamp: this.context.wallClock };
    transaction.update({ ...task, status });
    this.context.begin('scheduler.dropped', [`task:${task.id}`, `service:${task.serviceId}`], {}, cause);
  }

  /** Writes why a task cannot be placed into its status and traces it, unless the explanation is unchanged. */
  private unfit(transaction: Transaction, task: Task, pipeline: Pipeline, explanation: string, cause: EventId): void {
    if (task.status.err === explanation) return;
    const status = { ...task.status, err: explanation, timestamp: this.context.wallClock };
    transaction.update({ ...task, status });
    const payload: EventPayloads['scheduler.unfit'] = { explanation };
    if (this.tracing > 0) {
      const preassignedNode = task.nodeId === '' ? undefined : this.nodes.get(task.nodeId);
      const refused = pipeline.refusals(preassignedNode ? [preassignedNode] : this.nodes.values(), TRACED_REJECTIONS);
      this.tracing -= refused.length;
      payload.refused = refused;
      payload.gates = pipeline.names;
      payload.requirements = requirementsOf(task);
      payload.demands = payload.requirements.map(requirementText);
    }
    this.context.begin('scheduler.unfit', taskRefs({ ...task, nodeId: '' }), payload, cause);
  }
}

function decisionRefs(task: Task, info: NodeInfo): ObjectRef[] {
  return taskRefs({ ...task, nodeId: info.node.id });
}

/** Failures are counted per service and spec version. The same key groups tasks. */
function failureKey(task: Task): string {
  return `${task.serviceId}:${task.specVersion}`;
}

function slotName({ serviceAnnotations, slot }: Task): string {
  return `${serviceAnnotations.name}.${slot}`;
}
