/**
 * Adds up what each node's tasks reserve, as the scheduler does: a task counts from Assigned to Running, whatever its
 * desired state. So a task that is being stopped still counts, and a global service's Pending task does not.
 * Source: `swarmkit: manager/scheduler/scheduler.go setupTasksList`.
 */

import { t } from '@lingui/core/macro';
import { memorySize } from '../../diagnosis/words/wording.ts';
import { cached } from '../../lib/cached.ts';
import type { MachineView, ResourcesView, TaskStateName, TaskView } from '../../protocol/snapshot.ts';

export type Resource = 'cpu' | 'memory';

/** In nano-CPUs or bytes. */
export interface Reservation {
  resource: Resource;
  reserved: number;
  capacity: number;
}

export const RESERVING_STATES: readonly TaskStateName[] = [
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
];
const NEARLY_FULL = 0.9;

const sums = new WeakMap<readonly TaskView[], Map<string, ResourcesView>>();

/** Sums the reservations by node id, leaving out nodes with none. `tasks` must not be filtered. */
export const reservedByNode = (tasks: readonly TaskView[]): ReadonlyMap<string, ResourcesView> =>
  cached(sums, tasks, sumReservations);

function sumReservations(tasks: readonly TaskView[]): Map<string, ResourcesView> {
  const byNode = new Map<string, ResourcesView>();
  for (const { reservations, nodeId, state } of tasks) {
    if (!reservations || nodeId === null || !RESERVING_STATES.includes(state)) continue;
    const sum = byNode.get(nodeId) ?? { nanoCpus: 0, memoryBytes: 0 };
    sum.nanoCpus += reservations.nanoCpus;
    sum.memoryBytes += reservations.memoryBytes;
    byNode.set(nodeId, sum);
  }
  return byNode;
}

/** Returns the CPU and memory reservations of a host's node, or none if it has not reported its capacity yet. */
export function reservationsOf({ nodeId, cpus, memoryBytes }: MachineView, tasks: readonly TaskView[]): Reservation[] {
  if (nodeId === null || cpus <= 0 || memoryBytes <= 0) return [];
  const sum = reservedByNode(tasks).get(nodeId);
  return [
    { resource: 'cpu', reserved: sum?.nanoCpus ?? 0, capacity: Math.round(cpus * 1e9) },
    { resource: 'memory', reserved: sum?.memoryBytes ?? 0, capacity: memoryBytes },
  ];
}

export const isNearlyFull = ({ reserved, capacity }: Reservation): boolean => reserved / capacity >= NEARLY_FULL;

/** Rounds down, so that 100% means that nothing is left. */
export function percentText({ reserved, capacity }: Reservation): string {
  const whole = Math.floor((100 * reserved) / capacity);
  const percent = whole === 0 && reserved > 0 ? '<1' : whole;
  return t`${percent}%`;
}

/** CPUs are a plain number, as in `--reserve-cpu`. */
export function amountText(resource: Resource, amount: number): string {
  if (resource === 'cpu') return String(Number((amount / 1e9).toFixed(3)));
  return memorySize(amount);
}

/** Formats a reservation like `1.5 of 2 (75%)`. */
export function shareText(reservation: Reservation): string {
  const reserved = amountText(reservation.resource, reservation.reserved);
  const capacity = amountText(reservation.resource, reservation.capacity);
  return `${t`${reserved} of ${capacity}`} (${percentText(reservation)})`;
}

export const reservedName = (resource: Resource): string =>
  resource === 'cpu' ? t`Reserved CPUs` : t`Reserved memory`;
