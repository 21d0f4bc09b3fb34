/** Selects the tasks and containers that get a tile (a box in their node's card), and groups them by host. */

import { t } from '@lingui/core/macro';
import { hostFacts } from '../../../../diagnosis/assessment/known.ts';
import { stopCause } from '../../../../diagnosis/facts/actual-state.ts';
import type { Micros } from '../../../../protocol/events.ts';
import { rowWith } from '../../../../protocol/row-positions.ts';
import {
  type ContainerView,
  type MachineView,
  networkKeys,
  type Snapshot,
  type TaskView,
} from '../../../../protocol/snapshot.ts';
import { beginningOf } from '../../../../protocol/story.ts';
import { hasSlot } from '../../../../protocol/task-slot.ts';
import { machineNamed, nodeWithId, serviceWithId, taskWithId } from '../../../state/rows.ts';
import { loadOf } from '../../../state/task-loads.ts';
import { taskCondition } from '../../shared/task-condition.ts';
import { ENDED_TASK_SHOWN_FOR, hasEnded, isVisible, isWantedDown } from '../../shared/task-states.ts';
import { containerTile, type Detail, type ServiceStyle, type Tile, taskTile } from '../tile.ts';

/** A replacement task is labelled "new" for this long. */
const NEW_LABEL_DURATION: Micros = 20_000_000;

/** The hosts and tasks that pass the user's filter. */
export type ShownRows = Pick<Snapshot, 'machines' | 'tasks'>;

interface Options {
  /** A filter hides tasks. By default, that is so unless `shown` has the snapshot's own list. */
  isFiltered?: boolean;
  /** A task that has been replaced stays for as long as its container does. */
  keepsReplaced?: boolean;
  /** Sets `isNews`. */
  marksNews?: boolean;
  detailsOf?(host: MachineView, tile: Tile, task?: TaskView): Detail[];
  /** Returns the host that shows a task, or null if pending. By default, it appears when its assignment arrives. */
  hostOf?(task: TaskView): string | null;
}

/** Returns the tiles by host name. Tasks that wait for a node are under null. */
export function tilesByMachine(
  snapshot: Snapshot,
  shown: ShownRows,
  serviceStyles: ReadonlyMap<string, ServiceStyle>,
  { isFiltered = shown.tasks !== snapshot.tasks, keepsReplaced = false, marksNews = false, detailsOf, hostOf }: Options,
): Map<string | null, Tile[]> {
  const endpoints = snapshot.network?.endpoints ?? [];
  const networksOf = (container: string): string[] =>
    rowWith(endpoints, networkKeys.endpoints, container)?.interfaces.flatMap(({ kind, network }) =>
      kind === 'overlay' ? [network] : [],
    ) ?? [];
  const tiles = new Map<string | null, Tile[]>();
  const add = (machine: string | null, tile: Tile, task?: TaskView): void => {
    const host = machineNamed(snapshot, machine);
    const details = (host && detailsOf?.(host, tile, task)) ?? [];
    if (details.length > 0) tile.details = details;
    const load = loadOf(snapshot, tile.container);
    if (load) tile.load = load.isWorker ? 'worker' : 'server';
    if (!tiles.has(machine)) tiles.set(machine, []);
    tiles.get(machine)!.push(tile);
  };

  const isKept = ({ successor, containerId }: TaskView): boolean =>
    keepsReplaced && successor !== null && containerId !== null;
  const current = currentTasks(shown.tasks, snapshot.now, isKept);
  const hidden = hiddenLostTasks(current, snapshot);
  const tasks = current.filter((task) => isKept(task) || !(isScaledAway(task, snapshot) || hidden.has(task)));
  const mayStillRun = (task: TaskView): boolean =>
    !isWantedDown(task) || (!hasEnded(task.state) && nodeWithId(snapshot, task.nodeId)?.state === 'ready');
  // While a service has live tasks of an older image, all its tiles show their versions.
  const updatingServices = new Set(
    tasks
      .filter(mayStillRun)
      .filter((task) => task.image !== (serviceWithId(snapshot, task.serviceId) ?? task).image)
      .map(({ serviceId }) => serviceId),
  );
  const updatedService = justUpdatedService(snapshot);
  const images = new Map<string | null, string[]>();
  const imagesOf = ({ serviceId, image }: TaskView): string[] => {
    if (!images.has(serviceId)) {
      const used = tasks.flatMap((task) => (task.serviceId === serviceId ? task.image : []));
      images.set(serviceId, [...new Set([serviceWithId(snapshot, serviceId)?.image ?? image, ...used])]);
    }
    return images.get(serviceId)!;
  };
  const isNew = ({ state, since }: TaskView): boolean =>
    keepsReplaced || state !== 'running' || snapshot.now < since + NEW_LABEL_DURATION;
  const successors = new Set(tasks.map(({ successor }) => successor));
  const news = marksNews ? startedInStory(tasks, snapshot) : null;
  for (const task of tasks) {
    const machine = machineNamed(snapshot, task.machine);
    // A task on a node that was deleted is neither on a card nor waiting for one.
    if (!machine && (task.nodeId !== null || isWantedDown(task))) continue;
    const tile = taskTile(task, {
      condition: taskCondition(task, snapshot),
      service: serviceWithId(snapshot, task.serviceId),
      serviceLabel: serviceStyles.get(task.serviceName)?.label ?? task.serviceName,
      machine,
      nodeIsDown: nodeWithId(snapshot, task.nodeId)?.state === 'down',
      images: updatingServices.has(task.serviceId) || task.serviceName === updatedService ? imagesOf(task) : null,
      ingress: snapshot.networks?.find(({ ingress }) => ingress)?.id,
      networksOf,
    });
    if (task.successor || (successors.has(task.id) && !isWantedDown(task) && isNew(task)))
      tile.generation = task.successor ? 'old' : 'new';
    if (news?.has(task)) tile.isNews = true;
    if (hostOf) add(hostOf(task), tile, task);
    else if (!machine || !isUndelivered(task, machine)) add(task.machine, tile, task);
    // The task is shown as pending until its assignment message leaves the leader.
    else if (!isWantedDown(task) && !isAssignmentInFlight(task, snapshot))
      add(null, { ...tile, label: `${tile.label} → ${machine.name}` });
  }

  // Containers that no task accounts for come last. They are left out while the tasks are filtered.
  if (isFiltered) return tiles;
  for (const machine of shown.machines) {
    for (const container of machine.containers) {
      if (!needsOwnTile(container, snapshot)) continue;
      // A container that has outlived its task no longer belongs to the service.
      const isStray = Boolean(taskWithId(snapshot, container.taskId)?.machine);
      const tile = containerTile(container, machine, networksOf, (name) =>
        isStray ? undefined : serviceStyles.get(name),
      );
      const note = t`Its task has ended. It was started again, and the swarm does not manage it.`;
      add(
        machine.name,
        isStray
          ? { ...tile, states: [t`Unmanaged`], isPlain: false, tooltipLines: [...tile.tooltipLines, note] }
          : tile,
      );
    }
  }
  return tiles;
}

/** Returns the tasks that the current story has added or replaced. Those of a new service are all new, which is no news. */
function startedInStory(tasks: readonly TaskView[], snapshot: Snapshot): Set<TaskView> {
  const since = snapshot.story ? beginningOf(snapshot.story) : Number.POSITIVE_INFINITY;
  const older = new Set(snapshot.tasks.flatMap(({ createdAt, serviceId }) => (createdAt < since ? serviceId : [])));
  return new Set(tasks.filter((task) => task.createdAt >= since && older.has(task.serviceId) && !isWantedDown(task)));
}

/** Returns true until a task's assignment reaches its running host. A real swarm does not report that. */
function isUndelivered(task: TaskView, machine: MachineView): boolean {
  const { desiredStates } = hostFacts(machine);
  if (desiredStates === 'unknown' || task.state !== 'assigned' || stopCause(task, machine)) return false;
  return !desiredStates[task.id] && !machine.containers.some(({ taskId }) => taskId === task.id);
}

const slotKey = (task: TaskView): string => `${task.serviceId}.${hasSlot(task) ? task.slot : task.nodeId}`;

const isAssignmentInFlight = ({ id }: TaskView, { messages }: Snapshot): boolean =>
  messages.some(({ newTasks, dropped }) => !dropped && newTasks?.includes(id));

/** Returns the service whose image update the caption still describes. Its tiles keep showing their versions. */
function justUpdatedService({ story, lastAction }: Snapshot): string | null {
  const phase = story?.phase;
  if (phase?.is === 'monitoring') return lastAction?.rollouts.every(({ image }) => !image) ? null : phase.service;
  const update = phase?.is === 'recap' ? phase.outcome : phase;
  return (update?.is === 'update' || update?.is === 'updating') && update.changes.image ? update.service : null;
}

/** Returns true if a container is standalone, its node was removed, or it was restarted after its task ended. */
function needsOwnTile({ taskId, state, isRerun }: ContainerView, snapshot: Snapshot): boolean {
  if (taskId === null || state !== 'running') return taskId === null;
  const task = taskWithId(snapshot, taskId);
  return isRerun || !task?.machine || task.state === 'complete' || task.state === 'failed';
}

/** Returns the live tasks, and for a while the last one that ended in each slot, oldest first. */
function currentTasks(tasks: readonly TaskView[], now: Micros, isKept: (task: TaskView) => boolean): TaskView[] {
  const visible = tasks
    .filter((task) => isVisible(task, now) || isKept(task))
    .sort((a, b) => a.createdAt - b.createdAt || a.slot - b.slot);
  const lastEnded = new Map(visible.filter(({ state }) => hasEnded(state)).map((task) => [slotKey(task), task]));
  return visible.filter((task) => !hasEnded(task.state) || lastEnded.get(slotKey(task)) === task);
}

/**
 * Returns the tasks to hide on nodes that are off, where they would look like extra replicas: earlier tasks of the same
 * slot, and those given up before they arrived.
 */
function hiddenLostTasks(tasks: readonly TaskView[], snapshot: Snapshot): Set<TaskView> {
  const lost = tasks.filter(({ machine }) => machineNamed(snapshot, machine)?.power === false);
  const hostSlotKey = (task: TaskView): string => `${task.machine} ${slotKey(task)}`;
  const isGivenUp = (task: TaskView): boolean =>
    isWantedDown(task) || nodeWithId(snapshot, task.nodeId)?.state === 'down';
  const arrived = lost.filter((task) => task.state !== 'assigned' || task.containerId !== null || !isGivenUp(task));
  const newestPerSlot = new Set(new Map(arrived.map((task) => [hostSlotKey(task), task])).values());
  return new Set(lost.filter((task) => !newestPerSlot.has(task)));
}

/** Returns true for an old, ended task of a service that lacks no replica. Scaling down leaves these in the history. */
function isScaledAway(task: TaskView, snapshot: Snapshot): boolean {
  if (!hasEnded(task.state) || !isWantedDown(task) || snapshot.now < task.since + ENDED_TASK_SHOWN_FOR) return false;
  const service = serviceWithId(snapshot, task.serviceId);
  return service?.mode === 'replicated' && !service.left;
}
