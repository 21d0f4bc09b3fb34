/** Reads and formats the CPU load and queue length of tasks, for all views. */
import { t } from '@lingui/core/macro';
import { rowWith } from '../../protocol/row-positions.ts';
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import type { TaskLoad } from '../../protocol/task-load.ts';

/** A task counts as saturated from this share on, because even a fully busy one idles briefly between two items. */
const SATURATED_SHARE = 0.97;

const containerOf = ({ container }: TaskLoad): string => container;

export function loadOf(snapshot: Snapshot | null, container: string | null): TaskLoad | undefined {
  return snapshot?.taskLoads?.length && container ? rowWith(snapshot.taskLoads, containerOf, container) : undefined;
}

export const loadsOn = (snapshot: Snapshot | null, { containers }: MachineView): TaskLoad[] =>
  snapshot?.taskLoads?.length ? containers.flatMap(({ id }) => loadOf(snapshot, id) ?? []) : [];

export const totalOf = (loads: readonly TaskLoad[], field: 'cores' | 'busy' | 'waiting'): number =>
  loads.reduce((sum, load) => sum + load[field], 0);

export const isSaturated = (busy: number): boolean => busy >= SATURATED_SHARE;

export function percentText(share: number): string {
  const percent = Math.round(share * 100);
  return t`${percent}%`;
}

export const queueText = (queued: number): string => t`${queued} waiting`;
