/** Runs Redis's commands, and has those that concern the server or a connection: logins, transactions and messages. */

import type { LoginRefusal } from '../../engine/runtime/sockets.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { imageVersion } from '../servers/http-server.ts';
import { COLLECTION_COMMANDS } from './collections.ts';
import {
  type Call,
  type Command,
  type Commands,
  encoded,
  matching,
  NO_LIST,
  NotSimulated,
  nowMs,
  OK,
  Refusal,
  type Reply,
  refuse,
  status,
  type Value,
  wrongCount,
} from './keyspace.ts';
import { LIST_COMMANDS, type Lists } from './lists.ts';
import { isAppendOnly, type Persistent, saveSnapshot, writeAppendOnly } from './persistence.ts';
import { isInGroup, NEWEST, problemWith } from './settings.ts';
import { STRING_COMMANDS } from './strings.ts';

interface Client {
  isLoggedIn?: boolean;
  /** The commands since `MULTI`. One that is refused spoils them all. */
  queued?: (readonly string[])[];
  isSpoiled?: boolean;
  /** The keys of `WATCH`, with their values as text. That is null once the key has been written. */
  watched?: [key: string, text: string | null][];
  /** Each begins with `=` for a channel, or `*` for a pattern. */
  subscriptions?: string[];
}

export interface RedisState extends Lists, Persistent {
  /** The connections that have something to remember. */
  clients: Map<number, Client>;
}

function clientOf({ state, connection }: Call<RedisState>): Client {
  return state.clients.get(connection) ?? state.clients.set(connection, {}).get(connection)!;
}

const textOf = (value: Value | undefined): string =>
  JSON.stringify(typeof value === 'object' && 'kind' in value ? [...value.entries] : (value ?? null));

/** The other commands of Redis 7, by family. Any name beyond these is unknown to the real server too. */
const OTHER_COMMANDS =
  /^(H(RANDFIELD|SCAN|STRLEN|P?EXPIRE\w*|P?TTL|PERSIST)|S((DIFF|INTER|UNION)\w+|MOVE|SCAN)|(B?Z|X|GEO|PF|BIT)[A-Z]{2,}|B?L(INSERT|MPOP|POS|PUSHX)|RPUSHX|S(UN)?SUBSCRIBE|SPUBLISH|PUBSUB|P?(EXPIRETIME|SYNC)|[GS]ET(BIT|RANGE)|GETEX|MSETNX|EVAL\w*|FCALL\w*|RENAMENX|ACL|CLIENT|CLUSTER|COMMAND|COPY|DEBUG|DUMP|FAILOVER|FUNCTION|HELLO|LASTSAVE|LATENCY|LCS|LOLWUT|MEMORY|MIGRATE|MODULE|MONITOR|MOVE|OBJECT|RANDOMKEY|READONLY|READWRITE|REPLICAOF|RESET|RESTORE|SCRIPT|SENTINEL|SHUTDOWN|SLAVEOF|SLOWLOG|SORT|SWAPDB|TOUCH|WAIT\w*|\w+\.\w+)$/;

/** Simplified: each section has only its first few fields. */
function info({ context, state }: Call<RedisState>, asked = 'all'): Reply {
  const keys = Object.keys(state.values).length;
  const sections = Object.entries({
    Server: [`redis_version:${imageVersion(context, NEWEST)}`, `tcp_port:${state.settings.port}`],
    Persistence: [
      'loading:0',
      `rdb_changes_since_last_save:${state.changes}`,
      `aof_enabled:${Number(isAppendOnly(state.settings))}`,
      'aof_rewrite_in_progress:0',
      'aof_rewrite_scheduled:0',
      'aof_last_bgrewrite_status:ok',
    ],
    ...(!isInGroup(state.settings) && { Replication: ['role:master', 'connected_slaves:0'] }),
    Keyspace: keys > 0 ? [`db0:keys=${keys},expires=${Object.keys(state.expires).length},avg_ttl=0`] : [],
  }).filter(([name]) => new RegExp(`^(${name}|all|default|everything)$`, 'i').test(asked));
  if (sections.length === 0) throw new NotSimulated(asked);
  const text = encoded(sections.map(([name, fields]) => [`# ${name}`, ...fields].join('\r\n')).join('\r\n\r\n'));
  return {
    raw: sections.length === 1 ? text : `swarmscope: the Redis command "INFO" shows only a few fields here.\r\n${text}`,
  };
}

function logIn(call: Call<RedisState>, ...words: string[]): Reply {
  const { requirepass } = call.state.settings;
  const [password, user = 'default'] = words.toReversed();
  const message = 'WRONGPASS invalid username-password pair or user is disabled.';
  if (user !== 'default') refuseLogin(call, { part: 'user', given: user }, message);
  if (requirepass && password !== requirepass) refuseLogin(call, wrongPassword(call.state, password), message);
  call.context.sockets.reportLogin?.(call.connection, null);
  clientOf(call).isLoggedIn = true;
  return OK;
}

const wrongPassword = ({ settings }: RedisState, given = ''): LoginRefusal => ({
  part: 'password',
  given,
  stored: settings.requirepass,
  setting: 'requirepass',
});

function refuseLogin({ context, connection }: Omit<Call, 'name'>, refusal: LoginRefusal, message: string): never {
  context.sockets.reportLogin?.(connection, refusal);
  return refuse(message);
}

function config({ state }: Call<RedisState>, verb: string, word = '', value = ''): Reply {
  const setting = word.toLowerCase();
  const known = verb.toUpperCase() === 'GET' ? ownValue(state.settings, setting) : undefined;
  if (known !== undefined) return [setting, known];
  if (verb.toUpperCase() !== 'SET') throw new NotSimulated(`${verb} ${setting}`.trim());
  const problem = problemWith(setting, value);
  if (problem) refuse(`ERR CONFIG SET failed (possibly related to argument '${setting}') - ${problem}`);
  state.settings = { ...state.settings, [setting]: value };
  state.hasWritten = true;
  return OK;
}

function finish(call: Call<RedisState>): Reply {
  const { state, name, connection } = call;
  const client = clientOf(call);
  const { queued = refuse(`ERR ${name} without MULTI`), isSpoiled, watched = [] } = client;
  Object.assign(client, { queued: undefined, isSpoiled: false, watched: [] });
  if (name === 'DISCARD') return OK;
  if (isSpoiled) refuse('EXECABORT Transaction discarded because of previous errors.');
  if (watched.some(([key, text]) => textOf(state.values[key]) !== text)) return NO_LIST;
  const replies = queued.map((words) => runCommand(call, words) ?? encoded(NO_LIST));
  // Nothing blocks in a transaction.
  state.blocked = state.blocked.filter((one) => one.connection !== connection);
  const note = replies.find((reply) => reply.startsWith('swarmscope'));
  return note ? { raw: `${note.split('\r\n')[0]}\r\n` } : replies.map((raw) => ({ raw }));
}

/**
 * Returns the keys that a command assigns, even if they had that value before.
 * Simplified: any other write that leaves a value as it was, such as `INCRBY n 0`, goes unnoticed.
 */
function assignedKeys(name: string, args: readonly string[]): readonly string[] {
  if (name === 'MSET') return args.filter((_, index) => index % 2 === 0);
  return /^(SET|P?SETEX|GETSET|HM?SET|LSET)$/.test(name) ? args.slice(0, 1) : [];
}

function touchWatched({ clients, values }: RedisState, assigned: readonly string[]): void {
  for (const { watched = [] } of clients.values())
    for (const entry of watched)
      if (assigned.includes(entry[0]) || textOf(values[entry[0]]) !== entry[1]) entry[1] = null;
}

/** Simplified: there is one confirmation, however many channels the command names. */
function subscribe(call: Call<RedisState>, ...names: string[]): Reply {
  if (!call.isHeld) throw new NotSimulated('in redis-cli');
  const client = clientOf(call);
  const mark = call.name[0] === 'P' ? '*' : '=';
  const named = names.map((name) => mark + name);
  const others = (client.subscriptions ?? []).filter((one) =>
    names.length > 0 ? !named.includes(one) : one[0] !== mark,
  );
  client.subscriptions = call.name.includes('UN') ? others : [...others, ...named];
  return [call.name.toLowerCase(), names.at(-1) ?? null, client.subscriptions.length];
}

function publish({ context, state }: Call<RedisState>, channel: string, message: string): number {
  let count = 0;
  for (const [connection, { subscriptions = [] }] of state.clients)
    for (const one of subscriptions) {
      const name = one.slice(1);
      if (one[0] === '=' ? name !== channel : matching([channel], name).length === 0) continue;
      context.sockets.push(
        connection,
        encoded([...(one[0] === '=' ? ['message'] : ['pmessage', name]), channel, message]),
      );
      count++;
    }
  return count;
}

function lacking(what: string): never {
  throw new NotSimulated(what);
}

const SERVER_COMMANDS: Commands<RedisState> = {
  PING: ['any', 'reads', (_, text?: string) => text ?? status('PONG')],
  ECHO: [1, 'reads', (_, text) => text],
  QUIT: ['any', 'reads', () => OK],
  SELECT: [1, 'reads', (_, database) => (database === '0' ? OK : lacking(database))],
  AUTH: [-1, 'reads', logIn],
  TIME: [0, 'reads', ({ context }) => [String(Math.floor(nowMs(context) / 1000)), String(context.now % 1_000_000)]],
  SAVE: [0, 'reads', ({ context, state }) => (saveSnapshot(context, state) ? OK : refuse('ERR'))],
  BGSAVE: [
    'any',
    'reads',
    ({ context, state }) => {
      saveSnapshot(context, state);
      return status('Background saving started');
    },
  ],
  BGREWRITEAOF: [
    0,
    'reads',
    ({ context, state }) => {
      writeAppendOnly(context, state);
      return status('Background append only file rewriting started');
    },
  ],
  CONFIG: [-1, 'reads', config],
  INFO: ['any', 'reads', info],
  ROLE: [0, 'reads', ({ state }) => (isInGroup(state.settings) ? lacking('') : ['master', 0, []])],
  MULTI: [
    0,
    'reads',
    (call) => {
      const client = clientOf(call);
      client.queued = client.queued ? refuse('ERR MULTI calls can not be nested') : [];
      return OK;
    },
  ],
  'EXEC DISCARD': [0, 'reads', finish],
  WATCH: [
    -1,
    'reads',
    (call, ...keys) => {
      for (const key of keys) (clientOf(call).watched ??= []).push([key, textOf(call.state.values[key])]);
      return OK;
    },
  ],
  UNWATCH: [
    0,
    'reads',
    (call) => {
      clientOf(call).watched = [];
      return OK;
    },
  ],
  'SUBSCRIBE PSUBSCRIBE': [-1, 'reads', subscribe],
  'UNSUBSCRIBE PUNSUBSCRIBE': ['any', 'reads', subscribe],
  PUBLISH: [2, 'reads', publish],
};

const COMMANDS = new Map<string, Command<RedisState>>(
  Object.entries({ ...SERVER_COMMANDS, ...STRING_COMMANDS, ...LIST_COMMANDS, ...COLLECTION_COMMANDS }).flatMap(
    ([names, command]) => names.split(' ').map((name) => [name, command]),
  ),
);

const MAX_ARGUMENTS = 50_000;

/** Returns the reply in RESP, or nothing if the command blocks. */
export function runCommand(
  given: Omit<Call<RedisState>, 'name'>,
  [word = '', ...args]: readonly string[],
): string | undefined {
  const { context, state, connection, isHeld } = given;
  const name = word.toUpperCase();
  const client = state.clients.get(connection);
  const isQueued = client?.queued && !/^(EXEC|DISCARD|MULTI)$/.test(name);
  try {
    const command = COMMANDS.get(name);
    if (!command && !OTHER_COMMANDS.test(name))
      refuse(`ERR unknown command '${word}', with args beginning with: ${args.map((one) => `'${one}' `).join('')}`);
    if (state.settings.requirepass && !client?.isLoggedIn && name !== 'AUTH')
      refuseLogin(given, wrongPassword(state), 'NOAUTH Authentication required.');
    const [count, access, run] = command ?? lacking('');
    if (count !== 'any' && (count < 0 ? args.length < -count : args.length !== count)) wrongCount(name);
    if (args.length > MAX_ARGUMENTS) lacking('with this many arguments');
    if (isQueued) {
      client.queued!.push([word, ...args]);
      return encoded(status('QUEUED'));
    }
    const reply = run({ context, state, connection, isHeld, name }, ...(args as [string]));
    // A worker that polls an empty list changes nothing.
    if (access === 'writes' && !(name.includes('POP') && (reply ?? NO_LIST) === NO_LIST)) {
      state.hasWritten = true;
      state.changes++;
      touchWatched(state, reply === null ? [] : assignedKeys(name, args));
    }
    return reply === undefined ? undefined : encoded(reply);
  } catch (error) {
    if (isQueued) client.isSpoiled = true;
    if (error instanceof Refusal) return `-${error.message}\r\n`;
    if (!(error instanceof NotSimulated)) throw error;
    return `swarmscope: the Redis command "${`${name} ${error.message}`.trim()}" is not simulated.\r\n`;
  }
}
