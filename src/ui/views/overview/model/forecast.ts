/**
 * Estimates which tasks the user's last action brings to which nodes. It starts from the tasks at the time of the action, so it gives
 * the same answer throughout the story. It only reserves room: nothing of it is drawn, and a wrong estimate costs one more move.
 */

import { isOutOfContact } from '../../../../diagnosis/facts/actual-state.ts';
import type { LastAction } from '../../../../protocol/last-action.ts';
import { reachabilityOf } from '../../../../protocol/reachability.ts';
import type { ServiceView, Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { nodeWithId } from '../../../state/rows.ts';
import { isUnplaceable, isWantedDown } from '../../canvas/task-states.ts';
import { slotOf } from './tiles.ts';

export interface Forecast {
  /** The most tasks that the node is expected to show at once. */
  seats: number;
  /** The services from which it may get a task. */
  guests: Set<ServiceView>;
}

/** No window has cards for more new tasks than this. */
const MOST_EXPECTED = 200;

/** `before` are the tasks that had a tile at the time of the action. Hosts that can get no task are left out. */
export function forecastOf(snapshot: Snapshot, action: LastAction, before: readonly TaskView[]): Map<string, Forecast> {
  if (!reachabilityOf(snapshot).hasQuorum) return new Map();
  const hosts = snapshot.machines.flatMap((machine) => {
    const availability = nodeWithId(snapshot, machine.nodeId)?.availability;
    if (!availability || availability === 'drain' || isOutOfContact(machine, snapshot)) return [];
    const tasks = before.filter((task) => task.machine === machine.name);
    const load = tasks.map(({ serviceId }) => serviceId);
    return { name: machine.name, availability, tasks, load, guests: new Set<ServiceView>() };
  });
  const active = hosts.filter(({ availability }) => availability === 'active');
  const staying = [
    ...hosts.flatMap(({ tasks }) => tasks),
    ...snapshot.tasks.filter((task) => isUnplaceable(task) && !isWantedDown(task)),
  ];
  let level = 0;
  for (const service of snapshot.services) {
    if (service.mode.endsWith('job')) continue;
    const countOn = ({ load }: (typeof hosts)[number]): number => load.filter((id) => id === service.id).length;
    const homes = active.filter(countOn);
    // The nodes that run a constrained service stand for those that match.
    const eligible = service.isConstrained && homes.length > 0 ? homes : [...active];
    // A global service's task is not replaced on another node.
    const kept = (service.mode === 'global' ? before : staying).filter(({ serviceId }) => serviceId === service.id);
    const missing = Math.min(MOST_EXPECTED, service.desired - new Set(kept.map(slotOf)).size);
    const isRolledOut = action.rollouts.some(({ serviceId }) => serviceId === service.id);
    let reached = 0;
    for (let count = 0; count < missing && eligible.length > 0; count++) {
      const [best] = eligible.sort((a, b) => countOn(a) - countOn(b) || a.load.length - b.load.length);
      reached = Math.max(reached, best!.load.push(service.id));
    }
    // An update puts each new task beside the old one, or on a node that has no more tasks.
    if (isRolledOut) reached = Math.max(reached, ...homes.map(({ load }) => load.length + 1));
    // The scheduler's ties cannot be foreseen, so each node that has fewer tasks may be the one.
    for (const host of eligible) if (host.tasks.length < reached) host.guests.add(service);
    level = Math.max(level, reached);
  }
  return new Map(
    active.map(({ name, tasks, guests }) => [name, { guests, seats: guests.size > 0 ? level : tasks.length }]),
  );
}
