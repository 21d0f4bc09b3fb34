/** How the package `redis` turns a method's arguments into a command, and the reply into its result. */
import { COMMAND_NAMES, objectOf, type Reply } from './redis-connection.ts';

type Fields = Record<string, unknown>;

/** The package takes a number only where a command has one, and turns that into text itself. */
const number = String;
const list = (given: unknown): unknown[] => [given].flat();
const flags = (options: Fields = {}, ...names: string[]): string[] => names.filter((name) => options[name]);
const option = (options: Fields = {}, name: string): unknown[] =>
  options[name] === undefined ? [] : [name, String(options[name])];
const score = (given: unknown): string =>
  String(given)
    .replace(/^Infinity/, '+inf')
    .replace('Infinity', 'inf');
const scoreOf = (reply: Reply): number | null =>
  reply === null ? null : Number(String(reply).replace('inf', 'Infinity'));
const lenient = (given: unknown): unknown => (typeof given === 'number' ? String(given) : given);
const pairs = (given: unknown): unknown[] =>
  Array.isArray(given) ? given.flat() : (given instanceof Map ? [...given] : Object.entries(given as Fields)).flat();
const members = (reply: Reply): object[] =>
  (reply as string[]).flatMap((value, i, all) => (i % 2 === 0 ? { value, score: scoreOf(all[i + 1]!) } : []));

const limit = ({ LIMIT }: { LIMIT?: { offset: number; count: number } } = {}): string[] =>
  LIMIT ? ['LIMIT', number(LIMIT.offset), number(LIMIT.count)] : [];
const range = (key: unknown, from: unknown, to: unknown, options: Fields = {}): unknown[] => [
  key,
  score(from),
  score(to),
  ...(options.BY ? [`BY${options.BY}`] : []),
  ...flags(options, 'REV'),
  ...limit(options),
];

function setOptions(options: Fields = {}): unknown[] {
  const { expiration, condition } = options as {
    expiration?: string | { type: string; value?: number };
    condition?: string;
  };
  const lifetime =
    typeof expiration === 'object'
      ? [expiration.type, ...(expiration.value === undefined ? [] : [number(expiration.value)])]
      : list(expiration ?? []);
  return [
    ...lifetime,
    ...['EX', 'PX', 'EXAT', 'PXAT'].flatMap((name) => option(options, name)),
    ...list(condition ?? []),
    ...flags(options, 'KEEPTTL', 'NX', 'XX', 'GET'),
  ];
}

export interface Method {
  /** The command, if it is not the method's name. */
  readonly command?: string;
  // biome-ignore lint/suspicious/noExplicitAny: these are whatever the program passes.
  readonly words?: (...args: any[]) => unknown[];
  readonly result?: (reply: Reply, major: number) => unknown;
}

/** Version 4 turns some replies into booleans. */
const truth = (reply: Reply, major: number): unknown => (major < 5 ? Boolean(reply) : reply);
/** The arguments at these places are numbers. */
const numbersAt = (...places: number[]): Method => ({
  words: (...args) =>
    args.flatMap((arg, i) => (places.includes(i) ? number(arg instanceof Date ? arg.getTime() / 1000 : arg) : arg)),
});
const scores: Method = { words: (key, least, most) => [key, score(least), score(most)] };

/** Each key lists names. */
const SPECIAL: Record<string, Method> = {
  'incrBy decrBy incrByFloat setEx pSetEx lIndex lSet lRem blPop brPop': numbersAt(1),
  'lRange lTrim zRemRangeByRank getRange': numbersAt(1, 2),
  'hIncrBy hIncrByFloat brPopLPush': numbersAt(2),
  blMove: numbersAt(4),
  select: numbersAt(0),
  'expire pExpire expireAt pExpireAt': { ...numbersAt(1), result: truth },
  'persist setNX hSetNX hExists sIsMember': { result: truth },
  set: {
    words: (key, value, options) => [key, lenient(value), ...(typeof options === 'object' ? setOptions(options) : [])],
  },
  mSet: { words: pairs },
  hSet: {
    words: (key, field, value) => [key, ...(typeof field === 'object' ? pairs(field) : [field, value]).map(lenient)],
  },
  hGet: { result: (reply, major) => (major < 5 ? (reply ?? undefined) : reply) },
  hGetAll: { result: objectOf },
  lPopCount: { ...numbersAt(1), command: 'LPOP' },
  rPopCount: { ...numbersAt(1), command: 'RPOP' },
  scan: {
    words: (cursor, options) => [
      String(cursor),
      ...['MATCH', 'COUNT', 'TYPE'].flatMap((name) => option(options, name)),
    ],
    result: (reply, major) => ({ cursor: major < 5 ? 0 : '0', keys: (reply as Reply[])[1] }),
  },
  zAdd: {
    words: (key, given, options = {}) => [
      key,
      ...list(options.condition ?? []),
      ...list(options.comparison ?? []),
      ...flags(options, 'NX', 'XX', 'GT', 'LT', 'CH'),
      ...(list(given) as Fields[]).flatMap((member) => [score(member.score), member.value]),
    ],
  },
  zIncrBy: { ...numbersAt(1), result: scoreOf },
  zScore: { result: scoreOf },
  'zCount zRemRangeByScore': scores,
  'zRange zRangeByScore': { words: range },
  zRangeWithScores: {
    command: 'ZRANGE',
    words: (key, from, to, options) => [...range(key, from, to, options), 'WITHSCORES'],
    result: members,
  },
  zRangeByScoreWithScores: {
    command: 'ZRANGEBYSCORE',
    words: (key, from, to, options) => [...range(key, from, to, options), 'WITHSCORES'],
    result: members,
  },
  'zPopMin zPopMax': { result: (reply) => members(reply)[0] ?? null },
};

export const METHODS = new Map<string, Method>([
  ...COMMAND_NAMES.map((name) => [name, {}] as const),
  ...Object.entries(SPECIAL).flatMap(([names, method]) => names.split(' ').map((name) => [name, method] as const)),
]);

for (const name of ['blPop', 'brPop'])
  METHODS.set(name, {
    ...METHODS.get(name),
    result: (reply) => reply && { key: (reply as string[])[0], element: (reply as string[])[1] },
  });

/** Checks that all words are text, as the real package does. */
export function checked(words: readonly unknown[]): string[] {
  return words.map((word, i) => {
    if (typeof word === 'string' || ArrayBuffer.isView(word)) return String(word);
    throw new TypeError(`"arguments[${i}]" must be of type "string | Buffer", got ${typeof word} instead.`);
  });
}

export function wordsOf(name: string, args: unknown[]): unknown[] {
  const { command = name.toUpperCase(), words } = METHODS.get(name)!;
  // The server refuses these, whatever their arguments.
  if (/^(x[A-Z]|eval|geo|.Scan|.etBit|getEx|sort)/.test(name)) return [command];
  return [command, ...(words ? words(...args) : args.flat())];
}
