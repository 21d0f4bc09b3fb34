/** Redis's commands on hashes, sets and sorted sets. */
import {
  between,
  type Call,
  type Collection,
  type Commands,
  floatOf,
  floatSum,
  integerOf,
  NotSimulated,
  optionOf,
  pairsOf,
  remove,
  syntaxError,
  wrongType,
} from './keyspace.ts';
import { OK, type Reply } from './resp.ts';

type Entries = Map<string, string>;

/** A command's first letter tells the type. A key that does not exist is empty. */
function read({ state, name }: Call, key: string): Entries {
  const value = state.values[key];
  if (value === undefined) return new Map();
  return typeof value === 'object' && 'kind' in value && value.kind === kindOf(name) ? value.entries : wrongType();
}

const kindOf = (name: string): Collection['kind'] => (name[0] === 'H' ? 'hash' : name[0] === 'S' ? 'set' : 'zset');

/** A key exists only while it has entries. */
function change<Result>(call: Call, key: string, work: (entries: Entries) => Result): Result {
  const entries = read(call, key);
  const result = work(entries);
  if (entries.size === 0) remove(call.state, key);
  else call.state.values[key] ??= { kind: kindOf(call.name), entries };
  return result;
}

/** Returns the number of new entries. */
const add = (call: Call, key: string, pairs: readonly (readonly [string, string])[]): number =>
  change(call, key, (entries) => pairs.filter(([name, value]) => entries.size < entries.set(name, value).size).length);

const drop = (call: Call, key: string, ...names: string[]): number =>
  change(call, key, (entries) => names.filter((name) => entries.delete(name)).length);

function update(call: Call, key: string, name: string, next: (old: string) => string): string {
  return change(call, key, (entries) => entries.set(name, next(entries.get(name) ?? '0')).get(name)!);
}

/** The real server keeps a set of integers in order. */
function members(call: Call, key: string): string[] {
  const names = [...read(call, key).keys()];
  return names.every((name) => /^-?\d+$/.test(name)) ? names.sort((a, b) => Number(a) - Number(b)) : names;
}

const asSet = (items: string[]): Reply => ({ kind: 'set', items });
const asDouble = (text: string | undefined): Reply => (text === undefined ? null : { kind: 'double', text });

const withScores = (entries: readonly (readonly [string, string])[]): Reply => ({
  kind: 'pairs',
  items: entries.map(([name, score]) => [name, asDouble(score)]),
});

function pick(call: Call, key: string, count?: string): Reply {
  if (count?.startsWith('-')) throw new NotSimulated('with a negative count');
  const names = call.context
    .random('redis')
    .shuffle(members(call, key))
    .slice(0, integerOf(count ?? '1'));
  if (call.name === 'SPOP') drop(call, key, ...names);
  return count === undefined ? (names[0] ?? null) : call.name === 'SPOP' ? asSet(names) : names;
}

const scoreText = (score: number): string => String(score).replace('Infinity', 'inf');

/** By score, and then by name. */
function ranked(call: Call, key: string): [name: string, score: string][] {
  const sorted = [...read(call, key)].sort(([a, x], [b, y]) => floatOf(x) - floatOf(y) || (a < b ? -1 : 1));
  return /REV|MAX/.test(call.name) ? sorted.reverse() : sorted;
}

/** A bound that starts with `(` is excluded. */
function inScores<Entry extends readonly string[]>(entries: readonly Entry[], least: string, most: string): Entry[] {
  const [low = 0, high = 0] = [least, most].map((bound) =>
    floatOf(bound.replace('(', ''), 'ERR min or max is not a float'),
  );
  return entries.filter(([, text]) => {
    const score = floatOf(text!);
    return (least[0] === '(' ? score > low : score >= low) && (most[0] === '(' ? score < high : score <= high);
  });
}

function range(call: Call, key: string, from: string, to: string, ...options: string[]): Reply {
  const words = options.map((word) => word.toUpperCase());
  if (words.includes('BYLEX')) throw new NotSimulated('BYLEX');
  if (words.some((word) => !/^(REV|BYSCORE|WITHSCORES|LIMIT|-?\d+)$/.test(word))) syntaxError();
  const all = words.includes('REV') ? ranked(call, key).reverse() : ranked(call, key);
  const isReversed = words.includes('REV') || call.name.includes('REV');
  const isByScore = words.includes('BYSCORE') || call.name.endsWith('BYSCORE');
  const found = !isByScore ? between(all, from, to) : isReversed ? inScores(all, to, from) : inScores(all, from, to);
  const offset = integerOf(optionOf(words, 'LIMIT') ?? '0');
  const count = words.includes('LIMIT') ? integerOf(words[words.indexOf('LIMIT') + 2] ?? syntaxError()) : -1;
  const page = found.slice(offset, count < 0 ? undefined : offset + count);
  return words.includes('WITHSCORES') ? withScores(page) : page.map(([name]) => name);
}

function addScores(call: Call, key: string, ...words: string[]): number {
  const start = words.findIndex((word) => !/^(NX|XX|GT|LT|CH|INCR)$/i.test(word));
  const flags = words.slice(0, start).map((word) => word.toUpperCase());
  if (flags.includes('INCR')) throw new NotSimulated('INCR');
  if (start < 0 || (words.length - start) % 2 !== 0) syntaxError();
  const entries = read(call, key);
  const pairs = pairsOf(call.name, words.slice(start)).flatMap(([text, name]): [string, string][] => {
    const [score, old] = [floatOf(text), entries.get(name)];
    const isWanted =
      old === undefined
        ? !flags.includes('XX')
        : score !== floatOf(old) && !flags.includes('NX') && !flags.includes(score > floatOf(old) ? 'LT' : 'GT');
    return isWanted ? [[name, scoreText(score)]] : [];
  });
  const added = add(call, key, pairs);
  return flags.includes('CH') ? pairs.length : added;
}

const dropAll = (call: Call, key: string, entries: readonly (readonly string[])[]): number =>
  change(call, key, (all) => entries.filter(([name]) => all.delete(name!)).length);

export const COLLECTION_COMMANDS: Commands = {
  'HLEN SCARD ZCARD': [1, 'reads', (call, key) => read(call, key).size],
  'HEXISTS SISMEMBER': [2, 'reads', (call, key, name) => Number(read(call, key).has(name))],
  HGET: [2, 'reads', (call, key, name) => read(call, key).get(name) ?? null],
  ZSCORE: [2, 'reads', (call, key, name) => asDouble(read(call, key).get(name))],
  'HDEL SREM ZREM': [-2, 'writes', drop],

  HSET: [-3, 'writes', (call, key, ...words) => add(call, key, pairsOf(call.name, words))],
  HMSET: [
    -3,
    'writes',
    (call, key, ...words) => {
      add(call, key, pairsOf(call.name, words));
      return OK;
    },
  ],
  HSETNX: [3, 'writes', (call, key, name, value) => (read(call, key).has(name) ? 0 : add(call, key, [[name, value]]))],
  HMGET: [-2, 'reads', (call, key, ...names) => names.map((name) => read(call, key).get(name) ?? null)],
  HGETALL: [1, 'reads', (call, key) => ({ kind: 'map', items: [...read(call, key)] })],
  HKEYS: [1, 'reads', (call, key) => [...read(call, key).keys()]],
  HVALS: [1, 'reads', (call, key) => [...read(call, key).values()]],
  HINCRBY: [
    3,
    'writes',
    (call, key, name, step) =>
      Number(
        update(call, key, name, (old) => String(integerOf(step) + integerOf(old, 'ERR hash value is not an integer'))),
      ),
  ],
  HINCRBYFLOAT: [3, 'writes', (call, key, name, step) => update(call, key, name, (old) => floatSum(old, step))],

  SADD: [
    -2,
    'writes',
    (call, key, ...names) =>
      add(
        call,
        key,
        names.map((name) => [name, '']),
      ),
  ],
  SMEMBERS: [1, 'reads', (call, key) => asSet(members(call, key))],
  SMISMEMBER: [-2, 'reads', (call, key, ...names) => names.map((name) => Number(read(call, key).has(name)))],
  'SPOP SRANDMEMBER': [-1, 'writes', pick],
  SUNION: [-1, 'reads', (call, ...keys) => asSet([...new Set(keys.flatMap((key) => members(call, key)))])],
  'SINTER SDIFF': [
    -1,
    'reads',
    (call, key, ...others) =>
      asSet(
        members(call, key).filter((name) =>
          others.every((other) => read(call, other).has(name) === (call.name === 'SINTER')),
        ),
      ),
  ],

  ZADD: [-3, 'writes', addScores],
  ZINCRBY: [
    3,
    'writes',
    (call, key, step, name) => asDouble(update(call, key, name, (old) => scoreText(floatOf(old) + floatOf(step)))),
  ],
  'ZRANGE ZREVRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE': [-3, 'reads', range],
  'ZRANK ZREVRANK': [
    2,
    'reads',
    (call, key, wanted) =>
      read(call, key).has(wanted) ? ranked(call, key).findIndex(([name]) => name === wanted) : null,
  ],
  ZCOUNT: [3, 'reads', (call, key, least, most) => inScores([...read(call, key)], least, most).length],
  ZREMRANGEBYSCORE: [
    3,
    'writes',
    (call, key, least, most) => dropAll(call, key, inScores([...read(call, key)], least, most)),
  ],
  ZREMRANGEBYRANK: [
    3,
    'writes',
    (call, key, first, last) => dropAll(call, key, between(ranked(call, key), first, last)),
  ],
  'ZPOPMIN ZPOPMAX': [
    -1,
    'writes',
    (call, key, count?: string) => {
      const taken = ranked(call, key).slice(0, integerOf(count ?? '1'));
      dropAll(call, key, taken);
      return count === undefined ? taken.flatMap(([name, score]) => [name, asDouble(score)]) : withScores(taken);
    },
  ],
};
