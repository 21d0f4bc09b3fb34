/** One connection to a simulated Redis, from its login to its loss. `src/images/redis/redis.ts` is its other end. */
import { parseResp, type RespValue } from '../../../../lib/clients/redis-cli.ts';
import { Connection } from '../connection.ts';
import { call } from '../core/host.ts';
import { gap, gapError } from '../gaps.ts';
import { majorOf } from '../loader/resolve.ts';

/** An element of `EXEC`'s reply may be an error. */
export type Reply = string | number | null | Error | Reply[];

export interface Request {
  readonly words: readonly string[];
  resolve(reply: Reply): void;
  reject(error: Error): void;
}

export interface Target {
  readonly host: string;
  readonly port: number;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  readonly database?: unknown;
  readonly isTls?: unknown;
  readonly timeoutMs: number;
}

/** What differs between the packages. */
export interface Driver {
  errorOf(message: string, words: readonly string[]): Error;
  timeoutError(): Error;
  ready(): void;
  /** There is no error if the server has closed the connection. The requests were sent, but not answered. */
  lost(error: Error | undefined, unanswered: Request[]): void;
  /** A message of a channel, which a pattern may have matched. */
  message(channel: string, text: string, pattern?: string): void;
}

const lineOf = (words: readonly string[]): string =>
  words.map((word) => (/^[^\s"']+$/.test(word) ? word : JSON.stringify(word))).join(' ');

export class RedisConnection {
  readonly socket: Connection;
  readonly #sent: Request[] = [];
  readonly #timer: NodeJS.Timeout;

  constructor({ host, port, username, password, database, isTls, timeoutMs }: Target, driver: Driver) {
    if (isTls) gap('TLS to Redis');
    if (Number(database ?? 0) !== 0) gap('other databases of Redis than 0');
    const lose = (error?: Error): void => driver.lost(error, this.close());
    const replyOf = (value: RespValue, words: readonly string[]): Reply => {
      if (value.kind === 'nil') return null;
      if (value.kind === 'list') return value.items.map((item) => replyOf(item, words));
      return value.kind === 'error'
        ? driver.errorOf(value.text, words)
        : value.kind === 'integer'
          ? Number(value.text)
          : value.text;
    };
    const login = password ? ['AUTH', username || 'default', password] : ['PING'];
    this.#timer = setTimeout(() => lose(driver.timeoutError()), timeoutMs);
    const ready = (): void => {
      clearTimeout(this.#timer);
      driver.ready();
    };
    this.#sent.push({ words: login, resolve: ready, reject: lose });
    this.socket = new Connection(
      host,
      port,
      lineOf(login),
      { hold: true, timeoutMs: 2 * timeoutMs },
      {
        answer: ({ body }) => {
          const request = this.#sent.shift()!;
          const [, lacking, rest = body] = /^swarmscope: (.*?)(?: is not simulated\.|\.)\r\n(.*)$/s.exec(body) ?? [];
          if (lacking && rest === '') return request.reject(gapError(lacking));
          if (!/^[-+:$*]/.test(rest))
            return request.reject(
              request.words === login && rest === ''
                ? new Error('Socket closed unexpectedly')
                : gapError(`a Redis at ${host}:${port}`),
            );
          const reply = replyOf(parseResp(rest), request.words);
          if (reply instanceof Error) request.reject(reply);
          else request.resolve(reply);
        },
        chunk(body) {
          const [text, channel, pattern] = (replyOf(parseResp(body), []) as string[]).slice(1).reverse();
          driver.message(channel!, text!, pattern);
        },
        error: lose,
        closed: lose,
      },
    );
    this.#login = login;
  }

  readonly #login: readonly string[];

  send(request: Request): void {
    this.#sent.push(request);
    this.socket.send(lineOf(request.words));
  }

  /** Returns the requests that have no answer. */
  close(): Request[] {
    clearTimeout(this.#timer);
    this.socket.close();
    return this.#sent.splice(0).filter(({ words }) => words !== this.#login);
  }
}

/** Returns the major version of a package that the program has installed. Without a number, it is the newest. */
export function installedMajor(name: string): number {
  // A preloaded module has no process yet, and so no folder.
  return majorOf(call('installed', name, process.argv[1]?.replace(/\/[^/]*$/, '') || process.cwd() || '/') ?? '');
}

export function objectOf(words: Reply): Record<string, Reply> {
  return Object.fromEntries((words as string[]).flatMap((word, i, all) => (i % 2 === 0 ? [[word, all[i + 1]!]] : [])));
}

/** Redis's commands, as the package `redis` spells them. The server says which of them it lacks. */
export const COMMAND_NAMES =
  `append auth bgSave bitCount blMove blPop brPop brPopLPush copy dbSize decr decrBy del discard echo eval evalSha
  exists expire expireAt flushAll flushDb geoAdd get getBit getDel getEx getRange getSet hDel hExists hExpire hGet hGetAll hIncrBy
  hIncrByFloat hKeys hLen hmGet hScan hSet hSetNX hVals incr incrBy incrByFloat info keys lIndex lInsert lLen lMove lPop lPos lPush lRange
  lRem lSet lTrim mGet mSet mSetNX persist pExpire pExpireAt pfAdd pfCount ping pSetEx pTTL publish randomKey rename role rPop rPopLPush rPush
  sAdd scan sCard sDiff select set setBit setEx setNX sInter sIsMember sMembers smIsMember sMove sort sPop sRandMember sRem sScan strLen
  sUnion time ttl type unlink unwatch watch xAck xAdd xLen xRange xRead xReadGroup xRevRange zAdd zCard zCount zIncrBy zPopMax zPopMin zRange
  zRangeByScore zRank zRem zRemRangeByRank zRemRangeByScore zRevRank zScan zScore`.split(/\s+/);
