/**
 * Compares the data that a slot's previous container held with what the new one can read as it starts, and finds the
 * reason for a loss. If db.1 moves to another node and its 3 rows stay in the local volume `pg`, the result is `{ unit:
 * 'row', count: 3, reason: { is: 'stayed', source: 'pg' } }`.
 *
 * Records are a server's rows, tables, keys or list items. They are checked before files, and only the first loss is
 * reported. Records are compared by their number, so a key that has fallen back to an older value is not noticed.
 * Neither is a server that could read the old file but looks for it in another folder.
 */
import type { DataUnit, MissingData, MissingReason } from '../../protocol/missing-data.ts';
import type { Container } from './container.ts';
import { type HeldFile, type Holdings, textAt } from './holdings.ts';
import type { Runtime } from './runtime.ts';
import { placeOf } from './storage-places.ts';

export interface Predecessor {
  holdings: Holdings;
  /** The runtime of its host. */
  runtime: Runtime;
  /** Its host has lost its disk since. */
  isWiped: boolean;
}

export interface Successor {
  runtime: Runtime;
  container: Container;
}

type Loss = Omit<MissingData, 'container' | 'from'>;

/** A loss is counted in the first of these units that shows it. */
const UNITS = ['row', 'item', 'key', 'table'] as const;

/** Without a successor, it returns what none could get back, wherever it started. */
export function lossBetween(old: Predecessor, next: Successor | null): Loss | null {
  return lostRecords(old, next) ?? lostFiles(old, next);
}

const textFor = (next: Successor | null, path: string): string | null =>
  next && textAt(next.runtime, next.container, path);

function lostRecords(old: Predecessor, next: Successor | null): Loss | null {
  const { records } = old.holdings;
  if (!records) return null;
  // `counts` is what the old server held, `saved` what it had written to its file, and `seeded` came from init scripts.
  const { counts, saved, seeded = {} } = records;
  const text = textFor(next, records.path);
  const readable = old.runtime.library.recordsIn(text ?? '');
  const hasOther = Object.values(readable).some((count) => count > 0);
  const apart = text === records.text ? whyUnread(records, next) : whyApart(records, old, next, hasOther);
  for (const unit of UNITS) {
    const held = counts[unit] ?? 0;
    const written = Math.min(held, saved[unit] ?? 0);
    const isInFile = apart !== null && written > 0;
    // The init scripts run only in an empty data directory.
    const reseeded = text === null ? (seeded[unit] ?? 0) : 0;
    // If the file is out of reach (`apart`), its records are lost, less those that init scripts create again. Otherwise
    // only those are lost that the old server held in memory and had not saved.
    const count = isInFile ? written - reseeded : held - Math.max(written, apart ? 0 : (readable[unit] ?? 0));
    if (count <= 0) continue;
    const shown: DataUnit = unit === 'item' && records.isQueue ? 'queued' : unit;
    return { unit: shown, count, ...(count < held && { isPart: true }), reason: isInFile ? apart : { is: 'memory' } };
  }
  return null;
}

function whyUnread({ path }: HeldFile, next: Successor | null): MissingReason | null {
  if (!next || next.runtime.earlier.includes('lenientDefaults')) return null;
  return next.runtime.library.ignoresFile(next.container.config, path) ? { is: 'ignored' } : null;
}

/** Reports the first missing file's reason, and counts the files that are missing for that same reason. */
function lostFiles(old: Predecessor, next: Successor | null): Loss | null {
  const { files } = old.holdings;
  const missing = files.flatMap((file) => {
    const text = textFor(next, file.path);
    const reason = text === file.text ? null : whyApart(file, old, next, false);
    return reason ? { path: file.path, reason } : [];
  });
  const [first] = missing;
  if (!first) return null;
  const { path, reason } = first;
  const count = missing.filter((one) => JSON.stringify(one.reason) === JSON.stringify(reason)).length;
  return { unit: 'file', count, ...(count < files.length && { isPart: true }), ...(count === 1 && { path }), reason };
}

/**
 * Returns why the new container cannot see the old file, or null if it has the same storage at that path. A place is
 * `named` if it is a named volume or a bind mount; any other ends with its container, and is itself the reason.
 */
function whyApart(file: HeldFile, old: Predecessor, next: Successor | null, hasOther: boolean): MissingReason | null {
  const { place } = file;
  if (place.is !== 'named') return place;
  const { source, target, isShared, createdAt } = place;
  const newPlace = next ? placeOf(next.runtime, next.container, file.path) : place;
  const isMounted = newPlace.is === 'named' && newPlace.source === source && newPlace.target === target;
  if (isShared) return isMounted && newPlace.isShared ? null : { is: 'unmounted', source };
  if (old.isWiped) return { is: 'wiped', source };
  if (createdAt !== undefined && old.runtime.state.volumes.get(source)?.createdAt !== createdAt)
    return { is: 'removed', source };
  if (next && old.runtime !== next.runtime) return { is: 'stayed', source, ...(hasOther && { hasOther }) };
  return isMounted ? null : { is: 'unmounted', source };
}
