/** Redis's commands on keys of any type, and on strings. */
import { byId } from '../../engine/kernel/by-id.ts';
import { byteLength } from '../../lib/text/bytes.ts';
import {
  type Call,
  type Commands,
  expireAt,
  floatSum,
  integerOf,
  matching,
  NotSimulated,
  nowMs,
  optionOf,
  pairsOf,
  refuse,
  remove,
  syntaxError,
  type Value,
  wrongType,
} from './keyspace.ts';
import { OK, type Reply, status } from './resp.ts';

const MAX_LENGTH = 4_000_000;

function textAt({ state }: Call, key: string): string | null {
  const value = state.values[key] ?? null;
  return value === null || typeof value === 'string' ? value : wrongType();
}

const typeOf = (value: Value | undefined): string =>
  value === undefined ? 'none' : typeof value === 'string' ? 'string' : Array.isArray(value) ? 'list' : value.kind;

/** `unit` is one of `EX`, `PX`, `EXAT` and `PXAT`. */
function timeOf({ context }: Call, unit: string, text: string): number {
  return integerOf(text) * (unit[0] === 'P' ? 1 : 1000) + (unit.endsWith('AT') ? 0 : nowMs(context));
}

function set(call: Call, key: string, value: string, ...options: string[]): Reply {
  const { state } = call;
  const flags = new Set<string>();
  let time: number | undefined;
  for (let i = 0; i < options.length; i++) {
    const word = options[i]!.toUpperCase();
    if (/^(NX|XX|GET|KEEPTTL)$/.test(word)) flags.add(word);
    else if (/^[EP]X(AT)?$/.test(word) && time === undefined) {
      const amount = options[++i] ?? syntaxError();
      if (integerOf(amount) <= 0) refuse(`ERR invalid expire time in '${call.name.toLowerCase()}' command`);
      time = timeOf(call, word, amount);
    } else syntaxError();
  }
  if (flags.has('NX') && flags.has('XX')) syntaxError();
  const old = flags.has('GET') ? textAt(call, key) : null;
  if (flags.has(key in state.values ? 'NX' : 'XX')) return old;
  state.values[key] = value;
  if (!flags.has('KEEPTTL')) delete state.expires[key];
  if (time !== undefined) expireAt(call, key, time);
  return flags.has('GET') ? old : OK;
}

function increment(call: Call, key: string, step = '1'): number {
  const next = integerOf(textAt(call, key) ?? '0') + integerOf(step) * (call.name.startsWith('DECR') ? -1 : 1);
  call.state.values[key] = String(next);
  return next;
}

function expire(call: Call, key: string, amount: string, condition = ''): number {
  const { state, name } = call;
  const time = timeOf(call, name.replace(/^(P?)EXPIRE/, '$1X'), amount);
  const old = state.expires[key] ?? Number.POSITIVE_INFINITY;
  const applies = new Map([
    ['', true],
    ['NX', !(key in state.expires)],
    ['XX', key in state.expires],
    ['GT', time > old],
    ['LT', time < old],
  ]).get(condition.toUpperCase());
  if (applies === undefined) refuse(`ERR Unsupported option ${condition}`);
  if (!applies || !(key in state.values)) return 0;
  expireAt(call, key, time);
  return 1;
}

export const STRING_COMMANDS: Commands = {
  'DEL UNLINK': [-1, 'writes', ({ state }, ...keys) => keys.filter((key) => remove(state, key)).length],
  EXISTS: [-1, 'reads', ({ state }, ...keys) => keys.filter((key) => key in state.values).length],
  TYPE: [1, 'reads', ({ state }, key) => status(typeOf(state.values[key]))],
  KEYS: [1, 'reads', ({ state }, glob) => matching(Object.keys(state.values), glob).sort()],
  // One round returns all keys, which a real server may do too.
  SCAN: [
    -1,
    'reads',
    ({ state }, _cursor, ...options) => {
      const type = optionOf(options, 'TYPE')?.toLowerCase();
      const keys = matching(Object.keys(state.values), optionOf(options, 'MATCH') ?? '*').sort();
      return ['0', keys.filter((key) => type === undefined || typeOf(state.values[key]) === type)];
    },
  ],
  DBSIZE: [0, 'reads', ({ state }) => Object.keys(state.values).length],
  'FLUSHALL FLUSHDB': [
    'any',
    'writes',
    ({ state }) => {
      Object.assign(state, { values: byId(), expires: byId() });
      return OK;
    },
  ],
  RENAME: [
    2,
    'writes',
    (call, key, target) => {
      const { state } = call;
      const [value = refuse('ERR no such key'), time] = [state.values[key], state.expires[key]];
      for (const one of [key, target]) remove(state, one);
      state.values[target] = value;
      if (time !== undefined) expireAt(call, target, time);
      return OK;
    },
  ],
  'EXPIRE PEXPIRE EXPIREAT PEXPIREAT': [-2, 'writes', expire],
  PERSIST: [1, 'writes', ({ state }, key) => Number(key in state.expires && delete state.expires[key])],
  'TTL PTTL': [
    1,
    'reads',
    ({ context, state, name }, key) => {
      const time = state.expires[key];
      if (time === undefined) return key in state.values ? -1 : -2;
      return Math.round((time - nowMs(context)) / (name === 'TTL' ? 1000 : 1));
    },
  ],

  GET: [1, 'reads', textAt],
  MGET: [
    -1,
    'reads',
    ({ state }, ...keys) =>
      keys.map((key) => state.values[key]).map((value) => (typeof value === 'string' ? value : null)),
  ],
  STRLEN: [1, 'reads', (call, key) => byteLength(textAt(call, key) ?? '')],
  SET: [-2, 'writes', set],
  SETNX: [2, 'writes', (call, key, value) => Number(set(call, key, value, 'NX') === OK)],
  'SETEX PSETEX': [
    3,
    'writes',
    (call, key, amount, value) => set(call, key, value, call.name === 'SETEX' ? 'EX' : 'PX', amount),
  ],
  GETSET: [2, 'writes', (call, key, value) => set(call, key, value, 'GET')],
  GETDEL: [
    1,
    'writes',
    (call, key) => {
      const value = textAt(call, key);
      remove(call.state, key);
      return value;
    },
  ],
  MSET: [
    -2,
    'writes',
    (call, ...words) => {
      for (const [key, value] of pairsOf(call.name, words)) set(call, key, value);
      return OK;
    },
  ],
  APPEND: [
    2,
    'writes',
    (call, key, more) => {
      const text = (textAt(call, key) ?? '') + more;
      if (text.length > MAX_LENGTH) throw new NotSimulated('with a value of this size');
      return byteLength((call.state.values[key] = text));
    },
  ],
  'INCR DECR': [1, 'writes', increment],
  'INCRBY DECRBY': [2, 'writes', increment],
  INCRBYFLOAT: [2, 'writes', (call, key, step) => (call.state.values[key] = floatSum(textAt(call, key) ?? '0', step))],
};
