/** Redis's keys and their lifetimes, and what its commands have in common. */
import { SIMULATION_EPOCH_MS } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { globPattern } from '../../lib/regex/glob.ts';
import type { Reply } from './resp.ts';

/** A set's values are empty, and those of a sorted set are its scores. */
export interface Collection {
  readonly kind: 'hash' | 'set' | 'zset';
  readonly entries: Map<string, string>;
}

export type Value = string | string[] | Collection;

export interface Keyspace {
  values: Record<string, Value>;
  /** By key, in milliseconds since the Unix epoch. */
  expires: Record<string, number>;
  /** No key expires before this. */
  nextExpiry?: number | undefined;
}

/** Ends a command with an error reply. */
export class Refusal extends Error {}

/** Ends a command that the real server has. The message names it. */
export class NotSimulated extends Error {}

export function refuse(message: string): never {
  throw new Refusal(message);
}

export function lacking(what: string): never {
  throw new NotSimulated(what);
}

export const syntaxError = (): never => refuse('ERR syntax error');
export const wrongCount = (name: string): never =>
  refuse(`ERR wrong number of arguments for '${name.toLowerCase()}' command`);
export const wrongType = (): never => refuse('WRONGTYPE Operation against a key holding the wrong kind of value');

export interface Call<State extends Keyspace = Keyspace> {
  readonly context: ProgramContext;
  readonly state: State;
  /** In capitals. */
  readonly name: string;
  readonly connection: number;
  /** The connection stays open after the reply. */
  readonly isHeld: boolean;
}

/**
 * The number of arguments is exact, or else the least if it is negative. A command that `writes` may change the data.
 * One that returns nothing answers later.
 */
export type Command<State extends Keyspace = Keyspace> = readonly [
  count: number | 'any',
  access: 'reads' | 'writes',
  run: (call: Call<State>, key: string, ...rest: string[]) => Reply | undefined,
];

/** A key may list several names. */
export type Commands<State extends Keyspace = Keyspace> = Readonly<Record<string, Command<State>>>;

export const nowMs = ({ now }: ProgramContext): number => SIMULATION_EPOCH_MS + Math.floor(now / 1000);

export function integerOf(text: string, problem = 'ERR value is not an integer or out of range'): number {
  if (!/^(0|-?[1-9]\d{0,18})$/.test(text)) refuse(problem);
  if (!Number.isSafeInteger(Number(text))) throw new NotSimulated(`with the integer ${text}`);
  return Number(text);
}

export function floatOf(text: string, problem = 'ERR value is not a valid float'): number {
  const value = /^[+-]?inf(inity)?$/i.test(text) ? Number(`${text[0] === '-' ? '-' : ''}Infinity`) : Number(text);
  return Number.isNaN(value) || text.trim() !== text || text === '' ? refuse(problem) : value;
}

/** The real server adds with more digits, and so hides a float's error. */
export const floatSum = (a: string, b: string): string => String(Number((floatOf(a) + floatOf(b)).toPrecision(15)));

export function pairsOf(name: string, words: readonly string[]): [string, string][] {
  if (words.length % 2 !== 0) wrongCount(name);
  return words.flatMap((word, i): [string, string][] => (i % 2 === 0 ? [[word, words[i + 1]!]] : []));
}

/** A negative index counts from the end, and the last element is included. */
export function between<Item>(items: readonly Item[], first: string, last: string): Item[] {
  const [from = 0, to = 0] = [first, last]
    .map((text) => integerOf(text))
    .map((index) => (index < 0 ? items.length + index : index));
  return items.slice(Math.max(0, from), Math.max(0, to + 1));
}

export const matching = (names: readonly string[], glob: string): string[] =>
  names.filter((name) => globPattern(glob).matches(name));

/** Returns the word after an option, such as `MATCH`. */
export function optionOf(words: readonly string[], name: string): string | undefined {
  const place = words.findIndex((word) => word.toUpperCase() === name);
  return place < 0 ? undefined : (words[place + 1] ?? syntaxError());
}

export function remove({ values, expires }: Keyspace, key: string): boolean {
  const isThere = key in values;
  delete values[key];
  delete expires[key];
  return isThere;
}

export function expireAt({ context, state }: Pick<Call, 'context' | 'state'>, key: string, time: number): void {
  if (time <= nowMs(context)) return void remove(state, key);
  state.expires[key] = time;
  if (time >= (state.nextExpiry ?? Number.POSITIVE_INFINITY)) return;
  state.nextExpiry = time;
  context.schedule(Math.min(time - nowMs(context), LONGEST_WAIT_MS) * 1000, 'expiry');
}

const LONGEST_WAIT_MS = 1e11;

export function dropExpired(context: ProgramContext, state: Keyspace): void {
  if (state.nextExpiry === undefined || state.nextExpiry > nowMs(context)) return;
  state.nextExpiry = undefined;
  let soonest: string | undefined;
  for (const [key, time] of Object.entries(state.expires))
    if (time <= nowMs(context)) remove(state, key);
    else if (soonest === undefined || time < state.expires[soonest]!) soonest = key;
  if (soonest !== undefined) expireAt({ context, state }, soonest, state.expires[soonest]!);
}
