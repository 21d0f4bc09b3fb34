/** Selects the tasks and containers that get a tile, node by node. */
import { t } from '@lingui/core/macro';
import type { AskedDrawings } from '../../../../course/format/page-parts.ts';
import { isOutOfContact, isUnreachable } from '../../../../diagnosis/facts/actual-state.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { ContainerView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { machineNamed, nodeWithId, serviceWithId, taskWithId } from '../../../state/rows.ts';
import { loadOf } from '../../../state/task-loads.ts';
import { GHOST_MICROS, hasEnded, isVisible, isWantedDown, replacementHost } from '../../canvas/task-states.ts';
import { tileDetails } from './details.ts';
import { containerTile, isUndelivered, type ServiceLook, slotOf, type Tile, taskTile } from './tiles.ts';

/** The rows that pass the filter. */
export type Shown = Pick<Snapshot, 'machines' | 'tasks'>;

export function tilesByMachine(
  snapshot: Snapshot,
  shown: Shown,
  looks: ReadonlyMap<string, ServiceLook>,
  asked: AskedDrawings,
): Map<string | null, Tile[]> {
  const endpoints = new Map(snapshot.network?.endpoints.map((endpoint) => [endpoint.container, endpoint]));
  const networksOf = (container: string): string[] =>
    endpoints.get(container)?.interfaces.flatMap(({ kind, network }) => (kind === 'overlay' ? [network] : [])) ?? [];
  const tiles = new Map<string | null, Tile[]>();
  const add = (machine: string | null, tile: Tile, task?: TaskView): void => {
    const host = machineNamed(snapshot, machine);
    const details = host ? tileDetails(asked, host, tile, task) : [];
    if (details.length > 0) tile.details = details;
    const load = loadOf(snapshot, tile.container);
    if (load) tile.load = load.isWorker ? 'worker' : 'server';
    if (!tiles.get(machine)?.push(tile)) tiles.set(machine, [tile]);
  };

  const isKept = ({ successor, containerId }: TaskView): boolean =>
    asked.replaced !== undefined && successor !== null && containerId !== null;
  const tasks = currentTasks(shown.tasks, snapshot.now, isKept).filter(
    (task) => isKept(task) || !isScaledAway(task, snapshot),
  );
  const updating = new Set(
    tasks
      .filter(
        (task) =>
          !isWantedDown(task) || (!hasEnded(task.state) && nodeWithId(snapshot, task.nodeId)?.state === 'ready'),
      )
      .filter((task) => task.image !== serviceWithId(snapshot, task.serviceId)?.image)
      .map(({ serviceId }) => serviceId),
  );
  const updated = justUpdated(snapshot);
  const successors = new Set(tasks.map(({ successor }) => successor));
  for (const task of tasks) {
    const machine = machineNamed(snapshot, task.machine);
    // A task on a node that was deleted is neither on a card nor waiting for one.
    if (!machine && (task.nodeId !== null || isWantedDown(task))) continue;
    const replacedOn = replacementHost(snapshot, task);
    const node = nodeWithId(snapshot, task.nodeId);
    const tile = taskTile(task, {
      service: serviceWithId(snapshot, task.serviceId),
      serviceLabel: looks.get(task.serviceName)?.label ?? task.serviceName,
      machine,
      nodeIsDown: node?.state === 'down',
      nodeIsUnreachable: isUnreachable(machine, node),
      isOutOfContact: machine !== undefined && isOutOfContact(machine, snapshot),
      replacedOn: replacedOn === task.machine ? null : replacedOn,
      awaitsSuccessor: taskWithId(snapshot, task.successor)?.state !== 'running',
      showsImage: updating.has(task.serviceId) || task.serviceName === updated,
      ingress: snapshot.networks?.find(({ ingress }) => ingress)?.id,
      networksOf,
    });
    if (task.successor || (successors.has(task.id) && !isWantedDown(task)))
      tile.generation = task.successor ? 'old' : 'new';
    if (!machine || !isUndelivered(task, machine)) add(task.machine, tile, task);
    // The task waits at the leader, until the mark of its assignment takes over.
    else if (!isWantedDown(task) && !isTravelling(task, snapshot))
      add(null, { ...tile, isAssigned: true, label: `${tile.label} → ${machine.name}` });
  }

  if (shown.tasks !== snapshot.tasks) return tiles;
  for (const machine of shown.machines) {
    for (const container of machine.containers) {
      if (!isUnaccounted(container, snapshot)) continue;
      // A container that has outlived its task no longer belongs to the service.
      const isStray = Boolean(taskWithId(snapshot, container.taskId)?.machine);
      const tile = containerTile(container, machine, networksOf, (name) => (isStray ? undefined : looks.get(name)));
      const note = t`Its task has ended. It was started again, and the swarm does not manage it.`;
      add(machine.name, isStray ? { ...tile, states: [t`Unmanaged`], facts: [...tile.facts, note] } : tile);
    }
  }
  return tiles;
}

const isTravelling = ({ id }: TaskView, { messages }: Snapshot): boolean =>
  messages.some(({ newTasks, dropped }) => !dropped && newTasks?.includes(id));

/** The versions stay on the tiles until the update's story has gone. */
function justUpdated({ story, lastAction }: Snapshot): string | null {
  const phase = story?.phase;
  if (phase?.is === 'monitoring') return lastAction?.rollouts.every(({ image }) => !image) ? null : phase.service;
  const update = phase?.is === 'recap' ? phase.outcome : phase;
  return (update?.is === 'update' || update?.is === 'updating') && update.changes.image ? update.service : null;
}

/** The task of a node that was removed names no host any more, and a container can be started again after its task has ended. */
function isUnaccounted({ taskId, state, isRerun }: ContainerView, snapshot: Snapshot): boolean {
  if (taskId === null || state !== 'running') return taskId === null;
  const task = taskWithId(snapshot, taskId);
  return isRerun || !task?.machine || task.state === 'complete' || task.state === 'failed';
}

/** Returns the tasks worth a tile, oldest first: the live ones, and for a while the last one that ended in each slot. */
function currentTasks(tasks: readonly TaskView[], now: Micros, isKept: (task: TaskView) => boolean): TaskView[] {
  const visible = tasks
    .filter((task) => isVisible(task, now) || isKept(task))
    .sort((a, b) => a.createdAt - b.createdAt || a.slot - b.slot);
  const lastEnded = new Map(visible.filter(({ state }) => hasEnded(state)).map((task) => [slotOf(task), task]));
  return visible.filter((task) => !hasEnded(task.state) || lastEnded.get(slotOf(task)) === task);
}

/** Scaling down leaves a slot's earlier failures in the task history. They stay on a card only while the service is short of a task. */
function isScaledAway(task: TaskView, snapshot: Snapshot): boolean {
  if (!hasEnded(task.state) || !isWantedDown(task) || snapshot.now < task.since + GHOST_MICROS) return false;
  const service = serviceWithId(snapshot, task.serviceId);
  return service?.mode === 'replicated' && !service.left;
}
