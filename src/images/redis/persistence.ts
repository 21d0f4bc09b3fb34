/**
 * Redis's two ways to keep its keys. A snapshot is written when a `save` rule is due, on `SAVE`, and at shutdown.
 * With `appendonly yes`, the append-only file has every write, and a start reads nothing else, even if there is only a
 * snapshot. Source: `redis: src/server.c` (`loadDataFromDisk`, `serverCron`).
 *
 * Simplified: both are one file of JSON with all keys, and are written at once. A command counts as one change, however
 * many keys it writes. A snapshot that has failed is tried again after the next write, which is not refused.
 */
import * as v from 'valibot';
import { byId } from '../../engine/kernel/by-id.ts';
import { milliseconds, seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { memoized } from '../../lib/memoized.ts';
import type { Micros } from '../../protocol/events.ts';
import { foreignData, readData, writeData } from '../servers/data-file.ts';
import { imageVersion } from '../servers/http-server.ts';
import { REDIS_FILE } from '../servers/stored-data.ts';
import { dropExpired, type Keyspace, type Value } from './keyspace.ts';
import { NEWEST, type Settings } from './settings.ts';

export interface Persistent extends Keyspace {
  settings: Settings;
  /** Set by a command that may have changed the data, until `persist` has run. */
  hasWritten?: boolean;
  /** The writes since the last snapshot. */
  changes: number;
  /** The time of the last snapshot, or of the start. */
  savedAt: Micros;
  /** When the timer for the next snapshot fires. */
  saveAt?: Micros | undefined;
  /** The file that the next start would read. */
  dataFile: string;
}

/** Earlier releases kept the append-only data in the snapshot, and took no timed ones. */
const isEarlier = ({ earlier }: ProgramContext): boolean => earlier.includes('lenientDefaults');

export const isAppendOnly = ({ appendonly = '' }: Settings): boolean => appendonly.toLowerCase() === 'yes';

const folderOf = ({ dir = '/data' }: Settings): string => (dir.startsWith('/') ? dir : '/data');
const snapshotFile = (settings: Settings): string => `${folderOf(settings)}/${settings.dbfilename ?? REDIS_FILE}`;

/** Redis 7 writes the first, and still reads the second, which is that of earlier versions. */
function appendOnlyFiles(context: ProgramContext, settings: Settings): [string, ...string[]] {
  const { appenddirname = 'appendonlydir', appendfilename = 'appendonly.aof' } = settings;
  const single = `${folderOf(settings)}/${appendfilename}`;
  return Number.parseInt(imageVersion(context, NEWEST), 10) < 7
    ? [single]
    : [`${folderOf(settings)}/${appenddirname}/${appendfilename}.1.incr.aof`, single];
}

const dataFilesOf = (context: ProgramContext, settings: Settings): [string, ...string[]] =>
  isAppendOnly(settings) ? appendOnlyFiles(context, settings) : [snapshotFile(settings)];

const COLLECTION = v.object({
  kind: v.picklist(['hash', 'set', 'zset']),
  entries: v.array(v.tuple([v.string(), v.string()])),
});
const DUMP = v.object({
  values: v.array(v.tuple([v.string(), v.union([v.string(), v.array(v.string()), COLLECTION])])),
  expires: v.optional(v.array(v.tuple([v.string(), v.number()]))),
});

/** Reads the keys at a start. Returns the error if it cannot. */
export function load(context: ProgramContext, settings: Settings): Persistent | string {
  const paths = dataFilesOf(context, settings);
  const [dataFile, snapshot] = [paths[0], snapshotFile(settings)];
  const path = (isEarlier(context) ? [snapshot] : paths).find((one) => context.files.read(one) !== null);
  const saved = path === undefined ? null : readData(context, path, DUMP);
  if (saved === 'foreign') return foreignData(path!);
  const state: Persistent = {
    values: byId(),
    expires: byId(),
    nextExpiry: 0,
    settings,
    changes: 0,
    savedAt: context.now,
    dataFile,
  };
  for (const [key, value] of saved?.values ?? [])
    state.values[key] =
      typeof value === 'object' && 'kind' in value ? { kind: value.kind, entries: new Map(value.entries) } : value;
  for (const [key, time] of saved?.expires ?? []) state.expires[key] = time;
  dropExpired(context, state);
  if (!saved && context.files.read(snapshot) !== null)
    context.log(
      'stderr',
      `swarmscope: with appendonly, Redis ignores ${snapshot} and starts empty. Its next snapshot overwrites that file.`,
    );
  if (isAppendOnly(settings)) writeAppendOnly(context, state);
  return state;
}

/** Call after each batch of commands. It follows their writes, and a `CONFIG SET` of either kind of persistence. */
export function persist(context: ProgramContext, state: Persistent): void {
  if (!state.hasWritten) return;
  state.dataFile = dataFilesOf(context, state.settings)[0];
  if (isAppendOnly(state.settings)) {
    if (isEarlier(context)) saveSnapshot(context, state);
    writeAppendOnly(context, state);
  }
  state.hasWritten = false;
  if (!isEarlier(context)) planSnapshot(context, state);
}

const rulesOf = memoized((save: string) =>
  Array.from(save.matchAll(/(\d+)\s+(\d+)/g), ([, after, changes]) => ({
    after: Number(after),
    changes: Number(changes),
  })),
);

/** Redis checks its rules ten times a second. */
const CHECK_INTERVAL = milliseconds(100);

/** A rule is due once it has its changes, and more whole seconds have passed than it names. */
function dueAt({ settings, changes, savedAt }: Persistent): Micros {
  const met = rulesOf(settings.save!).filter((rule) => changes >= Math.max(1, rule.changes));
  return (Math.floor(savedAt / seconds(1)) + Math.min(...met.map(({ after }) => after)) + 1) * seconds(1);
}

function planSnapshot(context: ProgramContext, state: Persistent): void {
  const time = Math.max(dueAt(state), context.now + CHECK_INTERVAL);
  if (time >= (state.saveAt ?? Number.MAX_SAFE_INTEGER)) return;
  state.saveAt = time;
  context.schedule(time - context.now, 'snapshot');
}

/** Call at each timer. */
export function saveIfDue(context: ProgramContext, state: Persistent): void {
  if (state.saveAt === undefined || state.saveAt > context.now) return;
  if (dueAt(state) <= context.now && saveSnapshot(context, state))
    context.log('stdout', '1:M * Background saving terminated with success');
  state.saveAt = undefined;
  // `SAVE` or `CONFIG SET` may have put it off.
  if (dueAt(state) > context.now) planSnapshot(context, state);
}

export function saveAtShutdown(context: ProgramContext, state: Persistent): void {
  if (rulesOf(state.settings.save!).length > 0) saveSnapshot(context, state);
}

export function saveSnapshot(context: ProgramContext, state: Persistent): boolean {
  if (!write(context, snapshotFile(state.settings), state, 'Failed opening the temp RDB file for saving')) return false;
  state.changes = 0;
  state.savedAt = context.now;
  return true;
}

export function writeAppendOnly(context: ProgramContext, state: Persistent): void {
  write(context, appendOnlyFiles(context, state.settings)[0], state, "Can't open the append-only file");
}

function write(context: ProgramContext, path: string, state: Keyspace, failure: string): boolean {
  const plain = (value: Value): unknown =>
    typeof value === 'object' && 'kind' in value ? { ...value, entries: [...value.entries] } : value;
  const values = Object.entries(state.values).map(([key, value]) => [key, plain(value)]);
  const expires = Object.entries(state.expires);
  const written = writeData(context, path, { values, ...(expires.length > 0 && { expires }) });
  if (!written.ok) context.log('stdout', `1:M # ${failure}: ${written.message}`);
  return written.ok;
}
