/**
 * The scheduler finds no node for a task. The scheduler's filters each refuse nodes for one reason. A task record's
 * `unfit` holds its latest refusals, as `[node, first filter, text, further filters]`.
 */

import type { FindingFigures } from '../../../protocol/finding.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';
import type { MachineView, ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { earliest, isAfter, SECOND } from '../../facts/history/event-ref.ts';
import { predecessorOf, type TaskRecord } from '../../facts/history/task-record.ts';
import { canTakeTask, meetsConstraints } from '../../facts/situation/meets-constraints.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isRunning } from '../../facts/situation/task-index.ts';
import { labelNearMiss } from '../../facts/situation/unmet-constraints.ts';
import { serviceRule } from '../rule.ts';

type Unfit = TaskRecord['unfit'] | undefined;

const STUCK_AFTER = SECOND;
/** A task may need the port or the resources of the one that it replaces, which has a grace period to stop. */
const STUCK_BEHIND_ANOTHER_AFTER = 30 * SECOND;

/** These filters may have refused a node only for a task that has stopped since. */
const CAPACITY_FILTERS: readonly SchedulerFilter[] = ['resources', 'host-ports', 'max-replicas'];

/** How SwarmKit's filters explain a refusal. A watched (real) swarm reports nothing else. */
const FILTER_MESSAGES: Record<SchedulerFilter, string> = {
  ready: 'not available for new tasks',
  resources: 'insufficient resources',
  plugins: 'missing plugin',
  constraints: 'scheduling constraints not satisfied',
  platform: 'unsupported platform',
  'host-ports': 'host-mode port already in use',
  'max-replicas': 'max replicas per node limit exceed',
  volumes: 'CSI volume',
};

export const unschedulable = serviceRule<'unschedulable'>((service, situation, found) => {
  const waiting = situation.tasks.waiting(service.id);
  const mayGetCapacity = waiting.some(({ err }) => lacksCapacity(err)) && isFreeingCapacity(service, situation);
  const stuck = waiting.filter((task) => isStuck(task, mayGetCapacity, situation));
  const specChanged = situation.historyOf(service)?.specChanged ?? null;
  // Describe one stuck task, preferably one of the service's current spec.
  const isCurrent = (one: TaskView): boolean =>
    !isAfter(specChanged, situation.taskRecordOf(one)?.created ?? specChanged);
  const task = stuck.find(isCurrent) ?? stuck[0];
  if (!task) return null;
  const updateState = service.updateStatus?.state ?? 'completed';
  const isOutdated = !isCurrent(task) && !updateState.endsWith('completed');
  const outdated = isCurrent(task) ? stuck.filter((one) => !isCurrent(one)).length : 0;
  const recent = waiting.filter(({ state, err }) => state === 'pending' && err).length - stuck.length;
  const unfit = situation.taskRecordOf(task)?.unfit;
  if (awaitsUnknownNode(unfit, situation)) return null;
  // Find the drained, paused or Down nodes that would suit the task. Failing that, `crowded` has those that were also
  // full, and have had room freed since.
  const unavailableIgnoring = (ignored: readonly SchedulerFilter[]): Unavailable[] =>
    unavailableNodes(unfit, ignored, situation).filter(({ id }) => !losesPortOn(id, service, situation));
  const unavailable = unavailableIgnoring([]);
  const hasFreed = ({ id, is }: Unavailable): boolean =>
    situation.history.services
      .tasksOn(id)
      .some(({ stopped, ended }) => isAfter(ended, unfit?.last) || (is === 'down' && stopped && !ended));
  const crowded = unavailable.length > 0 ? [] : unavailableIgnoring(CAPACITY_FILTERS).filter(hasFreed);
  const filters = (Object.keys(FILTER_MESSAGES) as SchedulerFilter[]).filter((filter) =>
    task.err.includes(FILTER_MESSAGES[filter]),
  );
  const rival =
    filters.includes('host-ports') && situation.snapshot.services.find((other) => sharesHostPort(service, other));
  const nearMiss = isOutdated ? undefined : labelNearMiss(service.constraints ?? [], situation);
  return {
    severity: 'problem',
    // Not every refusal has an event, and the history keeps only the newest tasks of a slot.
    since:
      earliest(stuck.map((one) => situation.taskRecordOf(one)).map((record) => record?.unfit ?? record?.created)) ??
      situation.historyOf(service)?.lastEvent,
    isUndated: stuck.some((one) => situation.taskRecordOf(one)?.slot.at(-2)?.unfit),
    event: unfit?.last.id,
    causes: unavailable.map(({ id, is }) => (is === 'drain' ? found.get(id, 'node-drained') : found.absenceOf(id))),
    figures: {
      task: nameOf(task),
      ...(task.machine && { node: task.machine }),
      taskId: task.id,
      count: stuck.length,
      error: task.err,
      filters,
      requirements: [...(unfit?.detail?.requirements ?? [])],
      unavailable: unavailable.map(({ node, is }) => ({ node, is })),
      ...(crowded.length > 0 && { crowded: [...new Set(crowded.map(({ node }) => node))] }),
      ...(!filters.includes('constraints') && noNodeMeetsConstraints(unfit, situation) && { isRuledOut: true }),
      ...(!filters.includes('max-replicas') && isAtLimitEverywhere(unfit) && { isAtLimit: true }),
      ...(nearMiss && { nearMiss }),
      ...(service.isConstrained && { isConstrained: true }),
      ...(isOutdated && { isOutdated }),
      ...(outdated > 0 && { outdated }),
      ...(recent > 0 && { recent }),
      ...(isOutdated && updateState.endsWith('paused') && { isPaused: true }),
      ...(stuck.every((one) => isBlockedByPredecessor(one, service, filters, situation)) && { isBehindOld: true }),
      ...(rival && { portRival: rival.name }),
      ...(service.mode.startsWith('global') && { isGlobal: true }),
    },
  };
});

const sharesHostPort = (own: ServiceView, other: ServiceView): boolean =>
  other !== own &&
  other.desired > 0 &&
  own.ports.some(
    (port) =>
      port.mode === 'host' &&
      other.ports.some(
        ({ mode, published, protocol }) =>
          mode === 'host' && published === port.published && protocol === port.protocol,
      ),
  );

/** Returns true if a global service would take the host port first when this node becomes available. */
function losesPortOn(nodeId: string, service: ServiceView, situation: Situation): boolean {
  const node = situation.nodeWithId(nodeId);
  return situation.snapshot.services.some(
    (other) =>
      node &&
      other.mode === 'global' &&
      sharesHostPort(service, other) &&
      meetsConstraints(other.constraints, node, situation),
  );
}

/** Returns true if the task lacks only the port or room that its predecessor keeps during a `start-first` update. */
function isBlockedByPredecessor(
  task: TaskView,
  { desired, constraints }: ServiceView,
  filters: readonly SchedulerFilter[],
  situation: Situation,
): boolean {
  const record = situation.taskRecordOf(task);
  const before = record?.isOfUpdate ? situation.tasks.get(predecessorOf(record)?.id) : undefined;
  if (!before || !isRunning(before)) return false;
  const suitable = situation.snapshot.nodes.filter((node) => canTakeTask(constraints, node, situation));
  if (!suitable.some(({ id }) => id === before.nodeId)) return false;
  if (filters.includes('resources')) {
    const own = task.reservations;
    const old = before.reservations;
    return Boolean(own && old && own.nanoCpus <= old.nanoCpus && own.memoryBytes <= old.memoryBytes);
  }
  const limit = record?.unfit?.detail?.requirements?.find((need) => need.code === 'max-replicas')?.limit;
  return (
    filters.includes('host-ports') ||
    (filters.includes('max-replicas') && (limit ?? desired) * suitable.length >= desired)
  );
}

const lacksCapacity = (error: string): boolean =>
  CAPACITY_FILTERS.some((filter) => error.includes(FILTER_MESSAGES[filter]));

/** Returns true if a task has been Pending for too long. It gets more time if its predecessor will free its room. */
function isStuck(task: TaskView, mayGetCapacity: boolean, situation: Situation): boolean {
  if (task.state !== 'pending' || !task.err) return false;
  const record = situation.taskRecordOf(task);
  const before = predecessorOf(record);
  const waitsForPredecessor =
    lacksCapacity(task.err) &&
    before?.running &&
    !before.ended &&
    (before.stopped || mayGetCapacity) &&
    situation.nodeWithId(before.nodeId)?.state === 'ready';
  // The scheduler tries again once the other one has ended.
  const since = Math.max(record?.unfit?.at ?? task.since, before?.ended?.at ?? 0);
  return situation.now - since >= (waitsForPredecessor ? STUCK_BEHIND_ANOTHER_AFTER : STUCK_AFTER);
}

/** Returns true if room may soon be free: a task of the service is starting or stopping, or a slot runs two. */
function isFreeingCapacity(service: ServiceView, situation: Situation): boolean {
  const isStartingOrStopping = ({ nodeId, running, stopped, ended }: TaskRecord): boolean =>
    nodeId !== null && !ended && (!running || stopped !== null);
  const runsTwoTasks = (slot: readonly TaskRecord[]): boolean =>
    slot.filter(({ running, ended }) => running && !ended).length > 1;
  return situation.slotsOf(service.id).some((slot) => slot.some(isStartingOrStopping) || runsTwoTasks(slot));
}

/** Returns true if a node was refused only for being Unknown, and so suits the task once a leader hears from it. */
function awaitsUnknownNode(unfit: Unfit, { snapshot }: Situation): boolean {
  const unknown = new Set(
    snapshot.nodes
      .filter(({ state, availability }) => state === 'unknown' && availability === 'active')
      .map(({ machine }) => machine),
  );
  return (unfit?.detail?.refused ?? []).some(
    ([name, filter, , also]) => filter === 'ready' && also.length === 0 && unknown.has(name),
  );
}

/**
 * Returns true if every node that lacks resources is also at its limit of replicas. Docker's message names each node's
 * first obstacle only.
 */
function isAtLimitEverywhere(unfit: Unfit): boolean {
  const short = (unfit?.detail?.refused ?? []).filter(([, filter]) => filter === 'resources');
  return short.length > 0 && short.every(([, , , also]) => also.some(([other]) => other === 'max-replicas'));
}

const constraintsOf = (unfit: Unfit): string[] =>
  (unfit?.detail?.requirements ?? []).flatMap((need) => (need.code === 'constraint' ? need.expression : []));

const noNodeMeetsConstraints = (unfit: Unfit, situation: Situation): boolean =>
  !situation.snapshot.nodes.some((node) => meetsConstraints(constraintsOf(unfit), node, situation));

type Unavailable = FindingFigures['unschedulable']['unavailable'][number] & { id: string };

/** Returns the nodes that were refused only for being drained, paused or Down, apart from the `ignored` filters. */
function unavailableNodes(unfit: Unfit, ignored: readonly SchedulerFilter[], situation: Situation): Unavailable[] {
  const detail = unfit?.detail;
  const refused = (detail?.refused ?? []).filter(
    ([, filter, , also]) =>
      filter === 'ready' && also.every(([other]) => other === 'constraints' || ignored.includes(other)),
  );
  const names = new Set(refused.map(([name]) => name));
  if (names.size === 0) return [];
  const isLargeEnough = ({ memoryBytes = 0, cpus = 0 }: Partial<MachineView> = {}): boolean =>
    (detail?.requirements ?? []).every((need) =>
      need.code === 'memory' ? need.bytes <= memoryBytes : need.code !== 'cpus' || need.nanoCpus <= cpus * 1e9,
    );
  return situation.snapshot.nodes.flatMap((row) => {
    const { id, machine: node, state, availability } = row;
    if (!meetsConstraints(constraintsOf(unfit), row, situation)) return [];
    if (!names.has(node) || situation.isGone(id) || !isLargeEnough(situation.machineNamed(node))) return [];
    const states = [availability, state].filter((is) => is === 'drain' || is === 'pause' || is === 'down');
    return states.map((is) => ({ id, node, is }));
  });
}
