/** Runs Redis's commands, and has those that concern the server and transactions. */

import { gapSentence } from '../../lib/gap-sentence.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { imageVersion } from '../servers/http-server.ts';
import { type Client, clientOf, protocolOf, type RedisState } from './clients.ts';
import { COLLECTION_COMMANDS } from './collections.ts';
import { HANDSHAKE_COMMANDS, requireLogin } from './handshake.ts';
import {
  type Call,
  type Command,
  type Commands,
  lacking,
  NotSimulated,
  nowMs,
  Refusal,
  refuse,
  type Value,
  wrongCount,
} from './keyspace.ts';
import { LIST_COMMANDS } from './lists.ts';
import { MESSAGE_COMMANDS } from './messages.ts';
import { isAppendOnly, saveSnapshot, writeAppendOnly } from './persistence.ts';
import { encoded, NO_LIST, OK, type Reply, status } from './resp.ts';
import { isInGroup, NEWEST, problemWith } from './settings.ts';
import { STRING_COMMANDS } from './strings.ts';

const textOf = (value: Value | undefined): string =>
  JSON.stringify(typeof value === 'object' && 'kind' in value ? [...value.entries] : (value ?? null));

/** The other commands of Redis 7, by family. Any name beyond these is unknown to the real server too. */
const OTHER_COMMANDS =
  /^(H(RANDFIELD|SCAN|STRLEN|P?EXPIRE\w*|P?TTL|PERSIST)|S((DIFF|INTER|UNION)\w+|MOVE|SCAN)|(B?Z|X|GEO|PF|BIT)[A-Z]{2,}|B?L(INSERT|MPOP|POS|PUSHX)|RPUSHX|S(UN)?SUBSCRIBE|SPUBLISH|PUBSUB|P?(EXPIRETIME|SYNC)|[GS]ET(BIT|RANGE)|GETEX|MSETNX|EVAL\w*|FCALL\w*|RENAMENX|ACL|CLUSTER|COMMAND|COPY|DEBUG|DUMP|FAILOVER|FUNCTION|LASTSAVE|LATENCY|LCS|LOLWUT|MEMORY|MIGRATE|MODULE|MONITOR|MOVE|OBJECT|RANDOMKEY|READONLY|READWRITE|REPLICAOF|RESET|RESTORE|SCRIPT|SENTINEL|SHUTDOWN|SLAVEOF|SLOWLOG|SORT|SWAPDB|TOUCH|WAIT\w*|\w+\.\w+)$/;

/** Simplified: each section has only its first few fields. */
function info({ context, state, connection }: Call<RedisState>, asked = 'all'): Reply {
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
  const text = sections.map(([name, fields]) => [`# ${name}`, ...fields].join('\r\n')).join('\r\n\r\n');
  if (state.clients.get(connection)?.stream) return { kind: 'verbatim', text: `${text}\r\n` };
  if (sections.length === 1) return text;
  return { raw: `swarmscope: the Redis command "INFO" shows only a few fields here.\r\n${encoded(text, 'text')}` };
}

function config({ state }: Call<RedisState>, verb: string, word = '', value = ''): Reply {
  const setting = word.toLowerCase();
  const known = verb.toUpperCase() === 'GET' ? ownValue(state.settings, setting) : undefined;
  if (known !== undefined) return { kind: 'map', items: [[setting, known]] };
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
  const replies = queued.map((words) => runCommand(call, words) ?? encoded(NO_LIST, protocolOf(client)));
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

/** In version 2, a subscriber could not tell a reply from a message. */
const onlyListens = (client: Client | undefined): boolean =>
  protocolOf(client) === 2 && Boolean(client?.subscriptions?.length);

const SERVER_COMMANDS: Commands<RedisState> = {
  PING: [
    'any',
    'reads',
    ({ state, connection }, text?: string) =>
      onlyListens(state.clients.get(connection)) ? ['pong', text ?? ''] : (text ?? status('PONG')),
  ],
  ECHO: [1, 'reads', (_, text) => text],
  QUIT: ['any', 'reads', () => OK],
  SELECT: [1, 'reads', (_, database) => (database === '0' ? OK : lacking(database))],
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
};

const COMMANDS = new Map<string, Command<RedisState>>(
  Object.entries({
    ...SERVER_COMMANDS,
    ...HANDSHAKE_COMMANDS,
    ...MESSAGE_COMMANDS,
    ...STRING_COMMANDS,
    ...LIST_COMMANDS,
    ...COLLECTION_COMMANDS,
  }).flatMap(([names, command]) => names.split(' ').map((name) => [name, command])),
);

const MAX_ARGUMENTS = 50_000;

const errorLine = (message: string): string => `-${message.replace(/[\r\n]/g, ' ')}\r\n`;

/** Returns the reply in RESP, or nothing if the command blocks. */
export function runCommand(
  given: Omit<Call<RedisState>, 'name'>,
  [word = '', ...args]: readonly string[],
): string | undefined {
  const { context, state, connection, isHeld } = given;
  const name = word.toUpperCase();
  const client = state.clients.get(connection);
  const isQueued = client?.queued && !/^(EXEC|DISCARD|MULTI|QUIT)$/.test(name);
  try {
    const command = COMMANDS.get(name);
    if (!command && !OTHER_COMMANDS.test(name))
      refuse(`ERR unknown command '${word}', with args beginning with: ${args.map((one) => `'${one}' `).join('')}`);
    if (!/^(AUTH|HELLO|QUIT)$/.test(name)) requireLogin(given);
    if (onlyListens(client) && !/SUBSCRIBE$|^(PING|QUIT|RESET)$/.test(name))
      refuse(
        `ERR Can't execute '${name.toLowerCase()}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      );
    const [count, access, run] = command ?? lacking('');
    if (count !== 'any' && (count < 0 ? args.length < -count : args.length !== count)) wrongCount(name);
    if (args.length > MAX_ARGUMENTS) lacking('with this many arguments');
    if (isQueued) {
      client.queued!.push([word, ...args]);
      return '+QUEUED\r\n';
    }
    const reply = run({ context, state, connection, isHeld, name }, ...(args as [string]));
    // A worker that polls an empty list changes nothing.
    if (access === 'writes' && !(name.includes('POP') && (reply ?? NO_LIST) === NO_LIST)) {
      state.hasWritten = true;
      state.changes++;
      touchWatched(state, reply === null ? [] : assignedKeys(name, args));
    }
    return reply === undefined ? undefined : encoded(reply, protocolOf(client));
  } catch (error) {
    if (isQueued) client.isSpoiled = true;
    if (error instanceof Refusal) return errorLine(error.message);
    if (!(error instanceof NotSimulated)) throw error;
    const what = `the Redis command "${`${name} ${error.message}`.trim()}"`;
    return client?.stream ? errorLine(`ERR ${gapSentence(what)}`) : `swarmscope: ${what} is not simulated.\r\n`;
  }
}
