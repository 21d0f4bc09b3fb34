/** Redis's settings, and the file in which it saves its keys. */
import * as v from 'valibot';
import { byId } from '../../engine/kernel/by-id.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { readData, writeData } from '../servers/data-file.ts';
import { REDIS_FILE } from '../servers/stored-data.ts';
import { dropExpired, type Keyspace, type Value } from './keyspace.ts';

/** From its configuration file and flags, by name. */
export type Settings = Record<string, string>;

export const NEWEST = '7.4.2';
const DEFAULTS = { port: '6379', appendonly: 'no', requirepass: '', maxmemory: '0', 'maxmemory-policy': 'noeviction' };
const SENTINEL = { port: '26379', sentinel: '' };
/** Simplified: `appendonly yes` writes this file too. */
export const dumpFile = ({ dir = '/data', dbfilename = REDIS_FILE }: Settings): string =>
  `${dir.startsWith('/') ? dir : '/data'}/${dbfilename}`;
/** The settings that make it part of a group of servers. */
const GROUP_SETTINGS = ['replicaof', 'slaveof', 'sentinel', 'cluster-enabled'];
const SIMULATED = ['port', 'bind', 'appendonly', 'requirepass', 'dir', 'dbfilename', ...GROUP_SETTINGS];

export const isInGroup = (settings: Settings): boolean =>
  GROUP_SETTINGS.some((name) => (settings[name] ?? 'no') !== 'no');

/** The settings that were given and have no effect. */
export const ignoredIn = (settings: Settings): string[] =>
  Object.keys(settings).filter(
    (name) => settings[name] !== ownValue({ ...DEFAULTS, save: '' }, name) && !SIMULATED.includes(name),
  );

/** Reads `redis-server [FILE] [--NAME VALUE...]...`. Returns the error if it cannot start. */
export function settingsOf({ files }: ProgramContext, [command = '', ...args]: readonly string[]): Settings | string {
  const role = [command, ...args].some((word) => /-sentinel$/.test(word)) ? SENTINEL : {};
  const path = args[0]?.startsWith('-') ? undefined : args.shift();
  const text = path === undefined ? '' : files.read(path);
  if (text === null) return `1:C # Fatal error, can't open config file '${path}': No such file or directory`;
  const lines = text.split('\n').map(wordsOf);
  for (const word of args)
    if (word.startsWith('--')) lines.push(wordsOf(word.slice(2)));
    else lines.at(-1)?.push(word);
  // An unset variable leaves the flag without its value.
  const bare = lines.find(([name = '', value]) => value === undefined && Object.hasOwn(DEFAULTS, name));
  if (bare) return `*** FATAL CONFIG FILE ERROR ***\n>>> '${bare[0]}'\nwrong number of arguments`;
  const given = lines.flatMap(([name, ...value]) =>
    name && !name.startsWith('#') ? [[name.toLowerCase(), value.join(' ')]] : [],
  );
  return { ...DEFAULTS, ...role, ...Object.fromEntries(given) };
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };

/** Splits a line of the configuration or an inline command into words. Double quotes may have JSON's escapes. */
export function wordsOf(line: string): string[] {
  if (!/["']/.test(line)) return line.match(/\S+/g) ?? [];
  const unescaped = (_: string, sign: string): string =>
    sign.length > 1 ? String.fromCharCode(Number.parseInt(sign.slice(1), 16)) : (ESCAPES[sign] ?? sign);
  return [...line.matchAll(/"([^"\\]*(?:\\.[^"\\]*)*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) => double?.replace(/\\(u[\da-f]{4}|.)/g, unescaped) ?? single ?? plain!,
  );
}

const COLLECTION = v.object({
  kind: v.picklist(['hash', 'set', 'zset']),
  entries: v.array(v.tuple([v.string(), v.string()])),
});
const DUMP = v.object({
  values: v.array(v.tuple([v.string(), v.union([v.string(), v.array(v.string()), COLLECTION])])),
  expires: v.optional(v.array(v.tuple([v.string(), v.number()]))),
});

export function load(context: ProgramContext, settings: Settings): Keyspace | 'foreign' {
  const saved = readData(context, dumpFile(settings), DUMP);
  if (saved === 'foreign') return saved;
  const keyspace: Keyspace = { values: byId(), expires: byId(), nextExpiry: 0 };
  for (const [key, value] of saved?.values ?? [])
    keyspace.values[key] =
      typeof value === 'object' && 'kind' in value ? { kind: value.kind, entries: new Map(value.entries) } : value;
  for (const [key, time] of saved?.expires ?? []) keyspace.expires[key] = time;
  dropExpired(context, keyspace);
  return keyspace;
}

export function save(context: ProgramContext, state: Keyspace & { settings: Settings }): boolean {
  const plain = (value: Value): unknown =>
    typeof value === 'object' && 'kind' in value ? { ...value, entries: [...value.entries] } : value;
  const values = Object.entries(state.values).map(([key, value]) => [key, plain(value)]);
  const expires = Object.entries(state.expires);
  const written = writeData(context, dumpFile(state.settings), { values, ...(expires.length > 0 && { expires }) });
  if (!written.ok) context.log('stdout', `1:M # Failed opening the temp RDB file for saving: ${written.message}`);
  return written.ok;
}
