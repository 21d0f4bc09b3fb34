/** Reads and words how busy the tasks with a CPU cost are, for all pictures alike. */
import { t } from '@lingui/core/macro';
import { rowWith } from '../../protocol/row-positions.ts';
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import type { TaskLoad } from '../../protocol/task-load.ts';

/** A worker that never rests still loses a moment between two items. */
const FULL_FROM = 0.97;
/** Shorter queues come and go at any load, so their figure would only blink. */
export const LONG_QUEUE = 3;

const containerOf = ({ container }: TaskLoad): string => container;

export function loadOf(snapshot: Snapshot | null, container: string | null): TaskLoad | undefined {
  return snapshot?.taskLoads?.length && container ? rowWith(snapshot.taskLoads, containerOf, container) : undefined;
}

export const loadsOn = (snapshot: Snapshot | null, { containers }: MachineView): TaskLoad[] =>
  snapshot?.taskLoads?.length ? containers.flatMap(({ id }) => loadOf(snapshot, id) ?? []) : [];

export const totalOf = (loads: readonly TaskLoad[], field: 'cores' | 'busy' | 'waiting'): number =>
  loads.reduce((sum, load) => sum + load[field], 0);

export const isFull = (busy: number): boolean => busy >= FULL_FROM;

export function percentText(share: number): string {
  const percent = Math.round(share * 100);
  return t`${percent}%`;
}

export const queueText = (queued: number): string => t`${queued} waiting`;
