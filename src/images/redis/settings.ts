/** Redis's settings. */
import { seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { Probes } from '../../engine/runtime/sockets.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';

/** From its configuration file and flags, by name. */
export type Settings = Record<string, string>;

export const NEWEST = '7.4.2';
const DEFAULTS = { port: '6379', appendonly: 'no', requirepass: '', maxmemory: '0', 'maxmemory-policy': 'noeviction' };
const SENTINEL = { port: '26379', sentinel: '' };
/** Pairs of seconds and changes. */
const DEFAULT_SAVE = '3600 1 300 100 60 10000';
const PERSISTENCE = ['save', 'appendonly', 'appendfilename', 'appenddirname', 'dir', 'dbfilename'];
/** The settings that make it part of a group of servers. */
const GROUP_SETTINGS = ['replicaof', 'slaveof', 'sentinel', 'cluster-enabled'];
const SIMULATED = ['port', 'bind', 'tcp-keepalive', 'requirepass', ...PERSISTENCE, ...GROUP_SETTINGS];

export const isInGroup = (settings: Settings): boolean =>
  GROUP_SETTINGS.some((name) => (settings[name] ?? 'no') !== 'no');

/** Returns how it probes its idle clients, if it does. Source: `redis: src/anet.c anetKeepAlive`. */
export function keepAliveIn(settings: Settings): Probes | undefined {
  const idle = Number(settings['tcp-keepalive'] ?? 300);
  return idle >= 1 ? { idle: seconds(idle), interval: seconds(Math.floor(idle / 3) || 1), count: 3 } : undefined;
}

/** The settings that were given and have no effect. */
export const ignoredIn = (settings: Settings): string[] =>
  Object.keys(settings).filter((name) => settings[name] !== ownValue(DEFAULTS, name) && !SIMULATED.includes(name));

/** Returns why the server refuses a value. */
export function problemWith(name: string, value: string): string | undefined {
  if (name === 'save' && !/^\s*(0*[1-9]\d*\s+\d+(\s+|$))*$/.test(value)) return 'Invalid save parameters';
  return name === 'appendonly' && !/^(yes|no)$/i.test(value) ? "argument must be 'yes' or 'no'" : undefined;
}

/** Reads `redis-server [FILE] [--NAME VALUE...]...`. Returns the error if it cannot start. */
export function settingsOf(
  { files, earlier }: ProgramContext,
  [command = '', ...args]: readonly string[],
): Settings | string {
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
  const given = new Map<string, string>();
  for (const [word, ...words] of lines) {
    if (!word || word.startsWith('#')) continue;
    const [name, value] = [word.toLowerCase(), words.join(' ')];
    const problem = !earlier.includes('lenientDefaults') && problemWith(name, value);
    if (problem) return `*** FATAL CONFIG FILE ERROR ***\n>>> '${name} "${value}"'\n${problem}`;
    // The rules of several `save` lines add up, and an empty one removes those before it.
    given.set(name, name === 'save' && value ? `${given.get(name) ?? ''} ${value}`.trim() : value);
  }
  return { ...DEFAULTS, save: DEFAULT_SAVE, ...role, ...Object.fromEntries(given) };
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
