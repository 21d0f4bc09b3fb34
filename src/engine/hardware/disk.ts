/**
 * A machine's disk. After a power cut it holds everything that was synced, plus a prefix of the later writes.
 * Values are immutable. `append` extends a list (a write-ahead log), optionally truncating it first.
 * A write is visible to the machine at once, and durable when a later `sync` completes. A full disk rejects writes.
 */
import type { Micros } from '../../protocol/events.ts';

type Write =
  | { op: 'set'; key: string; value: unknown }
  | { op: 'append'; key: string; keep: number | null; items: readonly unknown[] };

export interface DiskState {
  /** The contents that would survive a power cut now. */
  durable: Record<string, unknown>;
  /** Written, not yet synced, oldest first. */
  pending: Write[];
  /** How many of `pending` are covered by syncs in progress. Syncs complete in call order. */
  covered: number;
  /** No space is left: writes fail, only deletions succeed. */
  full: boolean;
  /** A manager has failed since it became full. */
  hasFailedManager?: boolean;
  /** Duration of one sync. */
  syncTime: Micros;
  /** When the syncs in progress will have completed. */
  busyUntil: Micros;
}

/** How long an `fsync` takes on a healthy disk. */
export const SYNC_TIME: Micros = 800;

export function emptyDisk(): DiskState {
  return { durable: {}, pending: [], covered: 0, full: false, syncTime: SYNC_TIME, busyUntil: 0 };
}

/** Writes a value under a key (not durable yet). `undefined` deletes. Returns whether there was space. */
export function diskSet(disk: DiskState, key: string, value: unknown): boolean {
  if (disk.full && value !== undefined) return false;
  disk.pending.push({ op: 'set', key, value });
  return true;
}

/**
 * Appends items to the list under a key, first truncating it to `keep` items if given. The write is not durable yet.
 * Returns false if the disk is full.
 */
export function diskAppend(
  disk: DiskState,
  key: string,
  items: readonly unknown[],
  keep: number | null = null,
): boolean {
  if (disk.full) return false;
  disk.pending.push({ op: 'append', key, keep, items });
  return true;
}

/** Makes the first `count` pending writes durable. */
export function diskSynced(disk: DiskState, count: number): void {
  disk.covered -= count;
  for (const write of disk.pending.splice(0, count)) {
    if (write.op === 'set') {
      if (write.value === undefined) delete disk.durable[write.key];
      else disk.durable[write.key] = write.value;
      continue;
    }
    const list = (disk.durable[write.key] ??= []) as unknown[];
    if (write.keep !== null && write.keep < list.length) list.length = Math.max(0, write.keep);
    for (const item of write.items) list.push(item);
  }
}

/** Makes all pending writes durable, as the operating system does when a process exits. No sync is awaited any more. */
export function diskFlush(disk: DiskState): void {
  diskSynced(disk, disk.pending.length);
  disk.covered = 0;
}

/**
 * Simulates a power cut. Only the `survivors` oldest unsynced writes persist, plus a fraction (0..1) of the next one's
 * items if it is an append (a torn write).
 */
export function diskLosePower(disk: DiskState, survivors: number, part = 0): void {
  diskSynced(disk, survivors);
  const torn = disk.pending[0];
  if (torn?.op === 'append') {
    const items = torn.items.slice(0, Math.floor(part * (torn.items.length + 1)));
    disk.pending[0] = { ...torn, items };
    if (items.length > 0) diskSynced(disk, 1);
  }
  disk.pending.length = 0;
  disk.covered = 0;
}

/** Erases the disk, or only the keys for which `isLost` returns true. */
export function diskWipe(disk: DiskState, isLost: (key: string) => boolean): void {
  for (const key of Object.keys(disk.durable)) if (isLost(key)) delete disk.durable[key];
  disk.pending.length = 0;
  disk.covered = 0;
}
