/**
 * Redis, with lists, strings and counters in memory. A request is one inline command, and the response is RESP.
 * `BLPOP` and `BRPOP` block until an element arrives. Data is saved on shutdown, unless `save` is empty,
 * and with `appendonly yes` after every write. A first line `AUTH PASSWORD` logs the request in.
 * A `swarmscope:` note is a line before the reply. A command that is not simulated gets only the note.
 */

import * as v from 'valibot';
import { byId } from '../../engine/kernel/by-id.ts';
import { seconds } from '../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type FlowFailureReason, type FlowTarget, textResponse } from '../../engine/runtime/sockets.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { memoized } from '../../lib/memoized.ts';
import { foreignData, noteOptions, readData, writeData } from './data-file.ts';
import { imageVersion } from './http-server.ts';
import { noteEmpty, notePush, type QueueMeter } from './queue-meter.ts';
import { keyCounts, REDIS_FILE } from './stored-data.ts';

type Value = string | string[];

interface RedisState extends QueueMeter {
  /** From its configuration file and flags, by name. */
  settings: Record<string, string>;
  values: Record<string, Value>;
  /** How its lists are used. They count as queues unless they have only been read. */
  lists?: 'popped' | 'read';
  /** Blocked clients, longest waiting first. */
  blocked: { connection: number; key: string; side: 'left' | 'right'; until: number }[];
}

const NEWEST = '7.4.2';
const DEFAULTS = { port: '6379', appendonly: 'no', requirepass: '', maxmemory: '0', 'maxmemory-policy': 'noeviction' };
const SENTINEL = { port: '26379', sentinel: '' };
/** Simplified: `appendonly yes` writes this file too. */
const dumpFile = ({ dir = '/data', dbfilename = REDIS_FILE }: RedisState['settings']): string =>
  `${dir.startsWith('/') ? dir : '/data'}/${dbfilename}`;
const DUMP = v.object({ values: v.array(v.tuple([v.string(), v.union([v.string(), v.array(v.string())])])) });
/** The settings that make it part of a group of servers. */
const GROUP_SETTINGS = ['replicaof', 'slaveof', 'sentinel', 'cluster-enabled'];
const SIMULATED = ['port', 'appendonly', 'requirepass', 'dir', 'dbfilename', ...GROUP_SETTINGS];

export const redis: Program<RedisState> = {
  name: 'redis',
  start(context, argv) {
    const version = imageVersion(context, NEWEST);
    const settings = settingsOf(context, argv);
    if (typeof settings === 'string' || argv[1] === '--version' || argv[1] === '-v') {
      context.log('stdout', typeof settings === 'string' ? settings : `Redis server v=${version} bits=64`);
      context.exit(typeof settings === 'string' ? 1 : 0);
      return { settings: {}, values: {}, blocked: [] };
    }
    const saved = readData(context, dumpFile(settings), DUMP);
    const state: RedisState = { settings, values: byId(), blocked: [] };
    if (saved === 'foreign') {
      context.log('stdout', foreignData(dumpFile(settings)));
      context.exit(1);
      return state;
    }
    for (const [key, value] of saved?.values ?? []) state.values[key] = value;
    if (isInGroup(state))
      context.log(
        'stdout',
        'swarmscope: replication, Sentinel and clusters are not simulated. This server keeps its own keys.',
      );
    const given = Object.keys(settings).filter((name) => settings[name] !== ownValue({ ...DEFAULTS, save: '' }, name));
    noteOptions(
      context,
      given.filter((name) => !SIMULATED.includes(name)),
    );
    context.log('stdout', `1:M # Redis version=${version}, bits=64, just started`);
    context.log('stdout', '1:M * Ready to accept connections tcp');
    context.sockets.listen(Number(settings.port));
    return state;
  },
  request(context, state, { connection, request }) {
    const query = parseQuery(request.body);
    const answer = refusal(state, query.login) ?? run(context, state, query, connection);
    if (answer !== null) context.sockets.respond(connection, textResponse(answer));
    serveBlocked(context, state);
    // The queue meter, which measures the workers' backlog, has to learn that all lists are empty again.
    if (state.filling && !Object.values(state.values).some((value) => Array.isArray(value) && value.length > 0))
      noteEmpty(state, context.now);
    if (state.settings.appendonly === 'yes' && query.isWrite) save(context, state);
  },
  holds({ values, lists, backlog }) {
    const { key: keys, item: count } = keyCounts(Object.values(values));
    if (count > 0 || lists === 'popped')
      return { unit: lists === 'read' ? 'item' : 'queued', count, ...(backlog && { backlog }) };
    return keys > 0 ? { unit: 'key', count: keys } : undefined;
  },
  records: ({ values, lists, settings }) => ({
    counts: keyCounts(Object.values(values)),
    path: dumpFile(settings),
    isQueue: lists !== 'read',
  }),
  hungUp(_context, state, connection) {
    state.blocked = state.blocked.filter((one) => one.connection !== connection);
  },
  // The only timer is the timeout of a blocking pop.
  timer(context, state) {
    const over = state.blocked.filter(({ until }) => until <= context.now);
    state.blocked = state.blocked.filter(({ until }) => until > context.now);
    for (const { connection } of over) context.sockets.respond(connection, textResponse('*-1\r\n'));
  },
  signal(context, state, signal) {
    if (signal !== 'TERM' && signal !== 'INT') return false;
    context.log('stdout', '1:M # User requested shutdown...');
    if (state.settings.save !== '') save(context, state);
    context.log('stdout', '1:M # Redis is now ready to exit, bye bye...');
    context.exit(0);
    return true;
  },
};

const WRITE = /^\s*(set|incr|decr|del|flush|[lr]push|b?[lr]pop)/i;

interface Query {
  readonly login: string | undefined;
  readonly words: readonly string[];
  /** The first word as it was sent, and in capitals. */
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  /** The first of the `args`, and the others. */
  readonly key: string;
  readonly rest: readonly string[];
  readonly isWrite: boolean;
}

const parseQuery = memoized((body): Query => {
  const [, login, line = ''] = /^(?:AUTH ([^\n]*)\n)?(.*)$/s.exec(body) ?? [];
  const words = wordsOf(line);
  const [name = '', ...args] = words;
  const [key = '', ...rest] = args;
  return { login, words, name, command: name.toUpperCase(), args, key, rest, isWrite: WRITE.test(line) };
});

function isInGroup({ settings }: RedisState): boolean {
  return GROUP_SETTINGS.some((name) => (settings[name] ?? 'no') !== 'no');
}

/** Reads `redis-server [FILE] [--NAME VALUE...]...`. Returns the error if it cannot start. */
function settingsOf(
  { files }: ProgramContext,
  [command = '', ...args]: readonly string[],
): Record<string, string> | string {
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

/** Returns the error reply for a missing or wrong password, or null if the request may run. */
function refusal({ settings }: RedisState, login: string | undefined): string | null {
  if (!settings.requirepass || (login !== undefined && wordsOf(login)[0] === settings.requirepass)) return null;
  return login === undefined
    ? '-NOAUTH Authentication required.\r\n'
    : '-WRONGPASS invalid username-password pair or user is disabled.\r\n';
}

function save(context: ProgramContext, { settings, values }: RedisState): boolean {
  const written = writeData(context, dumpFile(settings), { values: Object.entries(values) });
  if (!written.ok) context.log('stdout', `1:M # Failed opening the temp RDB file for saving: ${written.message}`);
  return written.ok;
}

const OK = '+OK\r\n';
const NIL = '$-1\r\n';
const WRONG_TYPE = '-WRONGTYPE Operation against a key holding the wrong kind of value\r\n';
const integer = (value: number): string => `:${value}\r\n`;
const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;
const array = (items: readonly string[]): string =>
  items.reduce((text, item) => text + bulk(item), `*${items.length}\r\n`);
const notSimulated = (what: string): string => `swarmscope: the Redis command "${what}" is not simulated.\r\n`;

/** The other commands of Redis 7, by family. Any name beyond these is unknown to the real server too. */
const OTHER_COMMANDS =
  /^(H(DEL|EXISTS|GET(ALL)?|INCRBY(FLOAT)?|KEYS|LEN|M[GS]ET|RANDFIELD|SCAN|SET(NX)?|STRLEN|VALS)|S(ADD|CARD|(DIFF|INTER|UNION)\w*|M?ISMEMBER|MEMBERS|MOVE|POP|RANDMEMBER|REM|SCAN)|(B?Z|X|GEO|PF|BIT)[A-Z]{2,}|B?L(INDEX|INSERT|MOVE|MPOP|POS|PUSHX|REM|SET|TRIM)|B?RPOPLPUSH|RPUSHX|[PS]?(UN)?SUBSCRIBE|S?PUBLISH|PUBSUB|P?(EXPIRE\w*|TTL|SETEX|SYNC)|[GS]ET(BIT|RANGE)|GET(DEL|EX|SET)|SETNX|M(GET|SET|SETNX)|(INCR|DECR)BY(FLOAT)?|EVAL\w*|FCALL\w*|RENAME(NX)?|(UN)?WATCH|ACL|APPEND|BGREWRITEAOF|CLIENT|CLUSTER|COMMAND|COPY|DEBUG|DISCARD|DUMP|EXEC|FAILOVER|FUNCTION|HELLO|LASTSAVE|LATENCY|LCS|LOLWUT|MEMORY|MIGRATE|MODULE|MONITOR|MOVE|MULTI|OBJECT|PERSIST|QUIT|RANDOMKEY|READONLY|READWRITE|REPLICAOF|RESET|RESTORE|SCAN|SCRIPT|SENTINEL|SHUTDOWN|SLAVEOF|SLOWLOG|SORT|STRLEN|SWAPDB|TIME|TOUCH|TYPE|UNLINK|WAIT\w*|\w+\.\w+)$/;

/** Simplified: each section has only its first few fields. */
function info(context: ProgramContext, state: RedisState, [asked = 'all']: readonly string[]): string {
  const keys = Object.keys(state.values).length;
  const sections = Object.entries({
    Server: [`redis_version:${imageVersion(context, NEWEST)}`, `tcp_port:${state.settings.port}`],
    Persistence: ['loading:0', `aof_enabled:${Number(state.settings.appendonly === 'yes')}`],
    ...(!isInGroup(state) && { Replication: ['role:master', 'connected_slaves:0'] }),
    Keyspace: keys > 0 ? [`db0:keys=${keys},expires=0,avg_ttl=0`] : [],
  }).filter(([name]) => new RegExp(`^(${name}|all|default|everything)$`, 'i').test(asked));
  if (sections.length === 0) return notSimulated(`INFO ${asked}`);
  const text = bulk(sections.map(([name, fields]) => [`# ${name}`, ...fields].join('\r\n')).join('\r\n\r\n'));
  return sections.length === 1 ? text : `swarmscope: the Redis command "INFO" shows only a few fields here.\r\n${text}`;
}

/** Runs a command. Returns null if it blocks. */
function run(context: ProgramContext, state: RedisState, query: Query, connection: number): string | null {
  const { words, name, command, args, key } = query;
  const { values } = state;
  if (args.length < (LEAST_ARGUMENTS[command] ?? 0))
    return `-ERR wrong number of arguments for '${name.toLowerCase()}' command\r\n`;
  switch (command) {
    case 'PING':
      return args.length > 0 ? bulk(key) : '+PONG\r\n';
    case 'ECHO':
      return bulk(key);
    case 'SELECT':
      return key === '0' ? OK : notSimulated(words.join(' '));
    case 'AUTH':
      return OK;
    case 'SAVE':
    case 'BGSAVE':
      if (!save(context, state) && command === 'SAVE') return '-ERR\r\n';
      return command === 'SAVE' ? OK : '+Background saving started\r\n';
    case 'CONFIG': {
      const [, setting = '', value = ''] = args;
      const known = key.toUpperCase() === 'GET' ? ownValue(state.settings, setting) : undefined;
      if (known !== undefined) return array([setting, known]);
      if (key.toUpperCase() !== 'SET') return notSimulated(words.join(' '));
      state.settings = { ...state.settings, [setting]: value };
      return OK;
    }
    case 'SET': {
      const [, value = '', ...options] = args;
      const has = (pattern: RegExp): boolean => options.some((option) => pattern.test(option));
      if (has(/^get$/i)) return notSimulated('SET ... GET');
      // `XX` sets only a key that exists, and `NX` only one that does not.
      if (has(values[key] === undefined ? /^xx$/i : /^nx$/i)) return NIL;
      values[key] = value;
      return has(/^[ep]x/i) ? `swarmscope: keys do not expire here.\r\n${OK}` : OK;
    }
    case 'GET': {
      const value = values[key];
      if (value === undefined) return NIL;
      return Array.isArray(value) ? WRONG_TYPE : bulk(value);
    }
    case 'INCR':
    case 'DECR': {
      if (Array.isArray(values[key])) return WRONG_TYPE;
      const next = Number(values[key] ?? 0) + (command === 'INCR' ? 1 : -1);
      if (!Number.isInteger(next)) return '-ERR value is not an integer or out of range\r\n';
      values[key] = String(next);
      return integer(next);
    }
    case 'DEL': {
      const there = args.filter((one) => values[one] !== undefined);
      for (const one of there) delete values[one];
      return integer(there.length);
    }
    case 'EXISTS':
      return integer(args.filter((one) => values[one] !== undefined).length);
    case 'KEYS': {
      if (/[[\\]/.test(key)) return notSimulated(words.join(' '));
      // This turns a glob such as `user:*` into a regular expression.
      const source = key.replace(/\*+|\W/g, (sign) => (sign[0] === '*' ? '.*' : sign === '?' ? '.' : `\\${sign}`));
      const pattern = new RegExp(`^${source}$`, 's');
      return array(
        Object.keys(values)
          .filter((one) => pattern.test(one))
          .sort(),
      );
    }
    case 'DBSIZE':
      return integer(Object.keys(values).length);
    case 'FLUSHALL':
    case 'FLUSHDB':
      state.values = byId();
      return OK;
    case 'INFO':
      return info(context, state, args);
    case 'ROLE':
      return isInGroup(state) ? notSimulated(name) : `*3\r\n${bulk('master')}${integer(0)}${array([])}`;
    default:
      return listCommand(context, state, query, connection);
  }
}

const LEAST_ARGUMENTS: Readonly<Record<string, number>> = {
  CONFIG: 1,
  ECHO: 1,
  SET: 2,
  GET: 1,
  INCR: 1,
  DECR: 1,
  DEL: 1,
  EXISTS: 1,
  KEYS: 1,
  LPUSH: 2,
  RPUSH: 2,
  LPOP: 1,
  RPOP: 1,
  BLPOP: 2,
  BRPOP: 2,
  LLEN: 1,
  LRANGE: 3,
};

function listCommand(context: ProgramContext, state: RedisState, query: Query, connection: number): string | null {
  const { name, command, args, key, rest } = query;
  const value = state.values[key];
  if (typeof value === 'string' && command in LEAST_ARGUMENTS) return WRONG_TYPE;
  const items = Array.isArray(value) ? value : [];
  switch (command) {
    case 'LPUSH':
      state.values[key] = [...rest.toReversed(), ...items];
      return integer(items.length + rest.length);
    case 'RPUSH':
      if (state.lists === 'popped') notePush(state, items.length, rest.length, context.now);
      state.values[key] = items;
      return integer(items.push(...rest));
    case 'LPOP':
    case 'RPOP': {
      if (rest.length > 0) return notSimulated(`${command} with a count`);
      const popped = pop(state, key, command === 'LPOP' ? 'left' : 'right');
      return popped === null ? NIL : bulk(popped);
    }
    case 'BLPOP':
    case 'BRPOP': {
      if (rest.length > 1) return notSimulated(`${command} with several keys`);
      const side = command === 'BLPOP' ? 'left' : 'right';
      const popped = pop(state, key, side);
      if (popped !== null) return array([key, popped]);
      const limit = Number(rest.at(-1) ?? 0);
      const until = limit > 0 ? context.now + seconds(limit) : Number.MAX_SAFE_INTEGER;
      state.blocked.push({ connection, key, side, until });
      if (limit > 0) context.schedule(seconds(limit), 'blocked');
      return null;
    }
    case 'LLEN':
      return integer(items.length);
    case 'LRANGE': {
      state.lists ??= 'read';
      // A negative index counts from the end, and the last element is included.
      const [first = 0, last = -1] = rest.map(Number).map((index) => (index < 0 ? items.length + index : index));
      return array(items.slice(Math.max(0, first), Math.max(0, last + 1)));
    }
    default:
      if (OTHER_COMMANDS.test(command)) return notSimulated(command);
      return `-ERR unknown command '${name}', with args beginning with: ${args.map((one) => `'${one}' `).join('')}\r\n`;
  }
}

function pop(state: RedisState, key: string, side: 'left' | 'right'): string | null {
  state.lists = 'popped';
  const items = state.values[key];
  if (!Array.isArray(items) || items.length === 0) return null;
  const taken = side === 'left' ? items.shift()! : items.pop()!;
  if (items.length === 0) delete state.values[key];
  return taken;
}

function serveBlocked(context: ProgramContext, state: RedisState): void {
  for (const waiting of state.blocked) {
    const popped = pop(state, waiting.key, waiting.side);
    if (popped === null) continue;
    state.blocked = state.blocked.filter((one) => one !== waiting);
    context.sockets.respond(waiting.connection, textResponse(array([waiting.key, popped])));
  }
}

/** Splits an inline command into words, honouring quotes. */
function wordsOf(line: string): string[] {
  if (!/["']/.test(line)) return line.match(/\S+/g) ?? [];
  const words: string[] = [];
  for (const [, double, single, plain] of line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g))
    words.push(
      double === undefined ? (single ?? plain!) : double.replace(/\\(.)/g, (_, c: string) => (c === 'n' ? '\n' : c)),
    );
  return words;
}

/** Returns the Python client's error for an unreachable redis. Source: `redis-py: redis/connection.py`. */
export function redisProblem({ host, port }: FlowTarget, reason: FlowFailureReason): string {
  if (reason === 'name not found') return `Error -2 connecting to ${host}:${port}. Name or service not known.`;
  if (reason === 'connection refused') return `Error 111 connecting to ${host}:${port}. Connection refused.`;
  return `Error 110 connecting to ${host}:${port}. Connection timed out.`;
}
