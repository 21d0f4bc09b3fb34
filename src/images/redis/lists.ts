/** Redis's commands on lists, of which some block until an element arrives. */
import { seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import {
  between,
  type Call,
  type Commands,
  floatOf,
  integerOf,
  type Keyspace,
  refuse,
  remove,
  syntaxError,
  wrongType,
} from './keyspace.ts';
import { notePush, type QueueMeter } from './queue-meter.ts';
import { NO_LIST, OK, type Reply } from './resp.ts';

/** A pop from the first of `keys` that has an element, which may go into another list. */
interface Pop {
  readonly keys: readonly string[];
  readonly isLeft: boolean;
  readonly target?: { readonly key: string; readonly isLeft: boolean };
}

export interface Lists extends Keyspace, QueueMeter {
  /** How its lists are used. They count as queues unless they have only been read. */
  lists?: 'popped' | 'read';
  /** Blocked clients, longest waiting first. */
  blocked: (Pop & { connection: number; until: number })[];
}

function listAt({ values }: Lists, key: string): string[] {
  const value = values[key] ?? [];
  return Array.isArray(value) ? value : wrongType();
}

function store(state: Lists, key: string, items: string[]): void {
  if (items.length > 0) state.values[key] = items;
  else remove(state, key);
}

function push({ now }: ProgramContext, state: Lists, key: string, isLeft: boolean, added: readonly string[]): number {
  const items = listAt(state, key);
  if (state.lists === 'popped') notePush(state, items.length, added.length, now);
  for (const item of added) items[isLeft ? 'unshift' : 'push'](item);
  store(state, key, items);
  return items.length;
}

function take(state: Lists, key: string, isLeft: boolean, count: number): string[] {
  state.lists = 'popped';
  const items = listAt(state, key);
  const taken = isLeft ? items.splice(0, count) : items.splice(Math.max(0, items.length - count)).reverse();
  store(state, key, items);
  return taken;
}

/** Returns null if all lists are empty. */
function pop(context: ProgramContext, state: Lists, { keys, isLeft, target }: Pop): Reply {
  if (target) listAt(state, target.key);
  for (const key of keys) {
    const [item] = take(state, key, isLeft, 1);
    if (item === undefined) continue;
    if (target) push(context, state, target.key, target.isLeft, [item]);
    return target ? item : [key, item];
  }
  return null;
}

function block({ context, state, connection }: Call<Lists>, wanted: Pop, timeout: string): Reply | undefined {
  const limit = floatOf(timeout, 'ERR timeout is not a float or out of range');
  if (limit < 0) refuse('ERR timeout is negative');
  const popped = pop(context, state, wanted);
  if (popped !== null) return popped;
  const isLimited = limit > 0 && limit < 1e8;
  state.blocked.push({
    ...wanted,
    connection,
    until: isLimited ? context.now + seconds(limit) : Number.MAX_SAFE_INTEGER,
  });
  if (isLimited) context.schedule(seconds(limit), 'blocked');
}

/** Takes out the blocked clients that can have an element, or whose time is over, and returns their replies. */
export function unblocked(context: ProgramContext, state: Lists): { connection: number; reply: Reply }[] {
  const replies = [];
  for (const waiting of state.blocked) {
    const isList = (key: string): boolean => Array.isArray(state.values[key]);
    const hasRoom = !waiting.target || isList(waiting.target.key) || !(waiting.target.key in state.values);
    const popped = hasRoom ? pop(context, state, { ...waiting, keys: waiting.keys.filter(isList) }) : null;
    if (popped === null && waiting.until > context.now) continue;
    state.blocked = state.blocked.filter((one) => one !== waiting);
    replies.push({ connection: waiting.connection, reply: popped ?? NO_LIST });
  }
  return replies;
}

const isLeft = (side: string): boolean => (/^(left|right)$/i.test(side) ? side.length === 4 : syntaxError());

const move = (key: string, target: string, from = 'right', to = 'left'): Pop => ({
  keys: [key],
  isLeft: isLeft(from),
  target: { key: target, isLeft: isLeft(to) },
});

export const LIST_COMMANDS: Commands<Lists> = {
  'LPUSH RPUSH': [
    -2,
    'writes',
    ({ context, state, name }, key, ...items) => push(context, state, key, name === 'LPUSH', items),
  ],
  'LPOP RPOP': [
    -1,
    'writes',
    ({ state, name }, key, count?: string) => {
      if (count?.startsWith('-')) refuse('ERR value is out of range, must be positive');
      const isThere = key in state.values;
      const taken = take(state, key, name === 'LPOP', integerOf(count ?? '1'));
      return count === undefined ? (taken[0] ?? null) : isThere ? taken : NO_LIST;
    },
  ],
  'BLPOP BRPOP': [
    -2,
    'writes',
    (call, ...words) => block(call, { keys: words.slice(0, -1), isLeft: call.name === 'BLPOP' }, words.at(-1)!),
  ],
  RPOPLPUSH: [2, 'writes', ({ context, state }, key, target) => pop(context, state, move(key, target))],
  LMOVE: [4, 'writes', ({ context, state }, key, target, from, to) => pop(context, state, move(key, target, from, to))],
  BRPOPLPUSH: [3, 'writes', (call, key, target, timeout) => block(call, move(key, target), timeout)],
  BLMOVE: [5, 'writes', (call, key, target, from, to, timeout) => block(call, move(key, target, from, to), timeout)],
  LLEN: [1, 'reads', ({ state }, key) => listAt(state, key).length],
  LINDEX: [2, 'reads', ({ state }, key, index) => listAt(state, key).at(integerOf(index)) ?? null],
  LRANGE: [
    3,
    'reads',
    ({ state }, key, first, last) => {
      state.lists ??= 'read';
      return between(listAt(state, key), first, last);
    },
  ],
  LTRIM: [
    3,
    'writes',
    ({ state }, key, first, last) => {
      store(state, key, between(listAt(state, key), first, last));
      return OK;
    },
  ],
  LSET: [
    3,
    'writes',
    ({ state }, key, index, item) => {
      const items = listAt(state, key);
      if (items.at(integerOf(index)) === undefined)
        refuse(items.length > 0 ? 'ERR index out of range' : 'ERR no such key');
      items.splice(integerOf(index), 1, item);
      return OK;
    },
  ],
  LREM: [
    3,
    'writes',
    ({ state }, key, most, wanted) => {
      const [items, count] = [listAt(state, key), integerOf(most)];
      const places = items.flatMap((item, i) => (item === wanted ? i : []));
      const gone = new Set(count > 0 ? places.slice(0, count) : places.slice(count));
      store(
        state,
        key,
        items.filter((_, i) => !gone.has(i)),
      );
      return gone.size;
    },
  ],
};
