/** Selects the tasks and containers that get a tile, service by service. */
import { t } from '@lingui/core/macro';
import { groupBy } from '../../../lib/group-by.ts';
import type { ServiceView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { hasSlot } from '../../../protocol/task-slot.ts';
import { machineNamed, nodeWithId, serviceWithId, taskWithId } from '../../state/rows.ts';
import { loadOf } from '../../state/task-loads.ts';
import { isCutOff } from '../canvas/cut-off.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { hasStopped, taskCondition } from '../canvas/task-condition.ts';
import { isVisible, isWantedDown } from '../canvas/task-states.ts';
import { cutsOf } from '../canvas/tools/cuts.ts';
import { containerTile, type Tile, taskTile } from '../parts/tile.ts';

export interface HostedTile extends Tile {
  /** Null while it waits for a node. */
  readonly host: string | null;
  /** The letter of the side of a partition on which it runs. */
  readonly side: string | undefined;
}

/** With more tasks than this, tiles would take too long to describe for every snapshot. */
const MOST_TASKS = 900;

const noNetworks = (): string[] => [];

/** Returns the tiles by the id of their service or standalone container. */
export function tilesByWorkload(snapshot: Snapshot): Map<string | null, HostedTile[]> {
  const tiles = new Map<string | null, HostedTile[]>();
  if (snapshot.tasks.length > MOST_TASKS) return tiles;
  const visible = snapshot.tasks.filter((task) => isVisible(task, snapshot.now));
  for (const [id, tasks] of groupBy(visible, ({ serviceId }) => serviceId)) {
    const service = serviceWithId(snapshot, id);
    if (service) tiles.set(id, tilesOf(service, tasks, snapshot));
  }
  // A container can be standalone, or outlive the record of its task.
  for (const { container: id, machine: host, service: serviceId, task } of snapshot.network?.endpoints ?? []) {
    const machine = machineNamed(snapshot, host);
    const container = machine?.containers.find((one) => one.id === id);
    if (!machine?.power || !container || taskWithId(snapshot, task)?.machine) continue;
    const service = serviceWithId(snapshot, serviceId);
    const tile = containerTile(
      container,
      machine,
      noNetworks,
      () => service && { ...service, label: withoutStack(service) },
    );
    tiles.set(serviceId ?? id, [...(tiles.get(serviceId ?? id) ?? []), hosted(tile, host, snapshot)]);
  }
  return tiles;
}

/** A task that has stopped stays only as the last loss of a slot in which nothing runs. */
function tilesOf(service: ServiceView, tasks: readonly TaskView[], snapshot: Snapshot): HostedTile[] {
  const all = tasks
    .filter((task) => task.machine !== null || (task.nodeId === null && !isWantedDown(task)))
    .sort((a, b) => a.slot - b.slot || a.createdAt - b.createdAt)
    .map((task) => ({ task, condition: taskCondition(task, snapshot) }));
  const drawn = [...groupBy(all, ({ task }) => (hasSlot(task) ? task.slot : task.nodeId)).values()].flatMap((slot) => {
    const isServed = slot.some(({ condition }) => condition.look === 'running');
    const isWanted = service.left || service.completed !== undefined || slot.some(({ task }) => !isWantedDown(task));
    const loss = isWanted && !isServed && slot.findLast(({ condition }) => hasStopped(condition));
    return slot.filter((one) => one === loss || !hasStopped(one.condition));
  });
  const showsImage = drawn.some(({ task, condition }) => task.image !== service.image && condition.look === 'running');
  return drawn.map(({ task, condition }) => {
    const tile = taskTile(task, {
      condition,
      service,
      serviceLabel: withoutStack(service),
      machine: machineNamed(snapshot, task.machine),
      nodeIsDown: nodeWithId(snapshot, task.nodeId)?.state === 'down',
      showsImage,
      ingress: undefined,
      networksOf: noNetworks,
    });
    if (drawn.some((other) => other.task.successor === task.id)) tile.generation = 'new';
    return hosted(tile, task.machine, snapshot);
  });
}

/** Adds what the Overview shows on and around the node's card. */
function hosted(tile: Tile, host: string | null, snapshot: Snapshot): HostedTile {
  const { partitions, letters } = cutsOf(snapshot);
  const load = loadOf(snapshot, tile.container);
  const runs = host !== null && tile.canBeKilled;
  const isApart = runs && tile.look === 'running' && isCutOff(snapshot, host);
  return {
    ...tile,
    ...(load && { load: load.isWorker ? 'worker' : 'server' }),
    ...(isApart && { states: [t`Running, cut off`, t`Cut off`], isPlain: false, holds: undefined }),
    host,
    side: runs && partitions.length > 1 ? letters.get(host) : undefined,
  };
}
