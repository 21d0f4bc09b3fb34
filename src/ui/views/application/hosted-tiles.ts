/** Takes the task tiles that the Overview draws on each node, and groups them by service for the diagram's boxes. */
import { t } from '@lingui/core/macro';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { hasSlot } from '../../../protocol/task-slot.ts';
import { machineNamed, serviceWithId, splitRef, taskWithId } from '../../state/rows.ts';
import { tilesByMachine } from '../parts/columns/node-tiles.ts';
import type { Tile } from '../parts/tile.ts';
import { isCutOff } from '../shared/cut-off.ts';
import { withoutStack } from '../shared/short-names.ts';
import { hasStopped } from '../shared/task-condition.ts';
import { isWantedDown } from '../shared/task-states.ts';
import { cutsOf } from '../shared/tools/cuts.ts';

export interface HostedTile extends Tile {
  /** The name of its node. It is null while the task waits for one. */
  readonly host: string | null;
  /** The letter of the side of a partition on which it runs. */
  readonly side: string | undefined;
}

/** With more tasks than this, tiles would take too long to describe for every snapshot. */
const MAX_TASKS = 900;

interface Entry {
  readonly tile: HostedTile;
  /** Undefined for a container without a task. These are sorted last. */
  readonly task: TaskView | undefined;
}

/** Returns the tiles by the id of their service or standalone container. */
export function tilesByWorkload(snapshot: Snapshot): Map<string | undefined, HostedTile[]> {
  if (snapshot.tasks.length > MAX_TASKS) return new Map();
  const serviceStyles = new Map(snapshot.services.map((one) => [one.name, { ...one, label: withoutStack(one) }]));
  const entries = [...tilesByMachine(snapshot, snapshot, serviceStyles, { hostOf: ({ machine }) => machine })].flatMap(
    ([host, tiles]) =>
      tiles.map((tile) => ({
        tile: withHost(tile, host, snapshot),
        task: taskWithId(snapshot, splitRef(tile.ref).id),
      })),
  );
  // Finds the owners of containers through their endpoints where no task names one: a container can be standalone, or
  // outlive the record of its task.
  const endpoints = snapshot.network?.endpoints.filter(
    ({ machine, task }) => machineNamed(snapshot, machine)?.power && !taskWithId(snapshot, task)?.machine,
  );
  const owners = new Map(endpoints?.map(({ container, service }) => [container, service ?? container]));
  const byOwner = Map.groupBy(entries, ({ tile }) => tile.serviceId ?? owners.get(tile.container ?? ''));
  return new Map([...byOwner].map(([id, ofOwner]) => [id, bySlot(ofOwner, snapshot)]));
}

/** Sorts the tiles by slot. A stopped task stays only if it is the last one of a wanted slot in which nothing runs. */
function bySlot(entries: readonly Entry[], snapshot: Snapshot): HostedTile[] {
  const sorted = entries.toSorted(({ task: a }, { task: b }) =>
    a && b ? a.slot - b.slot || a.createdAt - b.createdAt : Number(!a) - Number(!b),
  );
  const slotOf = (task: TaskView) => (hasSlot(task) ? task.slot : task.nodeId);
  const slots = Map.groupBy(sorted, ({ task, tile }) => (task ? slotOf(task) : tile.ref));
  return [...slots.values()].flatMap((slot) => {
    const service = serviceWithId(snapshot, slot[0]!.tile.serviceId);
    // The slot is wanted if the service keeps ended slots (not restarted, or a job), or a task in it should run.
    const isWanted =
      service?.left || service?.completed !== undefined || slot.some(({ task }) => !task || !isWantedDown(task));
    const tiles = slot.map(({ tile }) => tile);
    const lastStopped = isWanted && !tiles.some(({ look }) => look === 'running') && tiles.findLast(hasStopped);
    return tiles.filter((tile) => tile === lastStopped || !hasStopped(tile));
  });
}

/** Adds what the Overview shows on the card: the node's name, its side of a partition, and if it is cut off. */
function withHost(tile: Tile, host: string | null, snapshot: Snapshot): HostedTile {
  const { partitions, letters } = cutsOf(snapshot);
  const runs = host !== null && tile.canBeKilled;
  const isOnCutOffNode = runs && tile.look === 'running' && isCutOff(snapshot, host);
  return {
    ...tile,
    ...(isOnCutOffNode && { states: [t`Running, cut off`, t`Cut off`], isPlain: false, holds: undefined }),
    host,
    side: runs && partitions.length > 1 ? letters.get(host) : undefined,
  };
}
