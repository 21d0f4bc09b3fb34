/** `redis-cli` sends one command, or repeats it with `-r`, and prints the RESP reply in readable form. Source: `redis: src/redis-cli.c`. */
import type { CallResult } from '../../protocol/network-call.ts';
import { readOptions } from '../text/getopt.ts';
import {
  type Client,
  type ClientIo,
  CONNECT_LIMIT_MS,
  exitWithError,
  FAILURE_TEXTS,
  tcpCall,
  textCall,
} from './client.ts';

interface RedisState {
  host: string;
  port: number;
  raw: boolean;
  /** `-e`: an error reply is a failure. */
  isStrict: boolean;
  body: string;
  timeoutMs: number;
  /** How often the command is still to be sent. A negative number means for ever. */
  repeats: number;
  intervalMs: number;
  isConnected: boolean;
}

/** Captures the password, host, port and database of `redis://user:password@host:6379/0`. */
const URL = /^\w+:\/\/(?:(?:[^:@]*:)?(.*)@)?([^:/]+)(?::(\d+))?(?:\/(\d+))?/;
/** Simplified: a blocking pop gives up after a day. The real client waits for ever. */
const BLOCKING_TIMEOUT_MS = 86_400_000;
/** Keeps an endless repetition from stopping the clock. */
const LEAST_INTERVAL_MS = 1;

export const redisCli: Client<RedisState> = {
  name: 'redis-cli',
  start(io, args) {
    const read = readOptions(args, {
      stopAtOperand: true,
      short: 'ech:p:n:a:u:r:i:',
      long: { raw: 'raw', 'no-raw': 'no-raw', 'no-auth-warning': 'quiet', 'pass=': 'a', 'user=': 'user' },
    });
    if (!read.ok)
      return exitWithError(io, `swarmscope: redis-cli ${read.error.option} is not simulated, or lacks its value.`, 1);
    const { options } = read;
    const words = options.operands;
    const line = words.length > 0 ? words.map(quoted).join(' ') : io.stdin.trim();
    if (line === '')
      return exitWithError(io, 'swarmscope: the prompt of redis-cli is not simulated. Pass a command.', 1);
    const [, urlPassword, urlHost, urlPort, urlDatabase] = URL.exec(options.value('u') ?? '') ?? [];
    if (Number(options.value('n') ?? urlDatabase ?? 0) !== 0)
      io.write('stderr', 'swarmscope: Redis has only database 0 here, and the command runs in that.\n');
    const password = options.value('a') ?? urlPassword ?? io.env.REDISCLI_AUTH;
    if (options.has('a') && !options.has('quiet'))
      io.write(
        'stderr',
        "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
      );
    const body = password ? `AUTH ${quoted(password)}\n${line}` : line;
    const state: RedisState = {
      host: options.value('h') ?? urlHost ?? '127.0.0.1',
      port: Number(options.value('p') ?? urlPort ?? 6379),
      raw: options.has('raw') || (!io.isTerminal && !options.has('no-raw')),
      isStrict: options.has('e'),
      body,
      timeoutMs: /^b[lr]pop /i.test(line) ? BLOCKING_TIMEOUT_MS : CONNECT_LIMIT_MS,
      repeats: Math.trunc(Number(options.value('r') ?? 1)) || 0,
      intervalMs: Math.max(LEAST_INTERVAL_MS, Number(options.value('i')) * 1000 || 0),
      isConnected: false,
    };
    sendNext(io, state);
    return state;
  },
  answered: print,
  woke: sendNext,
  closed(io) {
    exitWithError(io, 'Error: Server closed the connection', 1);
  },
};

function sendNext(io: ClientIo, state: RedisState): void {
  if (state.repeats === 0) return io.exit(0);
  state.repeats--;
  const { host, port, body, timeoutMs } = state;
  const request = textCall(body);
  if (state.isConnected) return io.send('command', request);
  const holdsConnection = state.repeats !== 0;
  io.connect('command', { ...tcpCall(host, port, request, timeoutMs), ...(holdsConnection && { hold: true }) });
}

function quoted(word: string): string {
  return /[\s"']/.test(word) || word === '' ? JSON.stringify(word) : word;
}

function print(io: ClientIo, state: RedisState, _token: string, result: CallResult): void {
  const { host, port, raw, isStrict } = state;
  if (!result.ok) {
    if (result.reason === 'connection reset') return void exitWithError(io, 'Error: Connection reset by peer', 1);
    const problem = FAILURE_TEXTS[result.reason === 'network unreachable' ? 'host unreachable' : result.reason];
    return void exitWithError(io, `Could not connect to Redis at ${host}:${port}: ${problem}`, 1);
  }
  // The simulated server may put a `swarmscope:` note on a line before its reply.
  const [, note, reply = ''] = /^(?:(swarmscope: .*?)\r\n)?(.*)$/s.exec(result.response.body) ?? [];
  if (note) io.write('stderr', `${note}\n`);
  const value = parseResp(reply);
  // The client prints the text of INFO as it is.
  const isRaw = raw || /^info\b/im.test(state.body);
  if (reply !== '') io.write('stdout', `${isRaw ? rawText(value) : wordedText(value)}\n`);
  state.isConnected = true;
  if (value.kind === 'error' && isStrict) io.exit(1);
  else if (state.repeats === 0) io.exit(0);
  else io.wait(state.intervalMs, 'repeat');
}

export type RespValue =
  | { kind: 'status' | 'error' | 'text' | 'integer'; text: string }
  | { kind: 'nil' }
  | { kind: 'list'; items: RespValue[] };

/** Parses one value of RESP, Redis's wire protocol, in which the first character gives the type. */
export function parseResp(text: string): RespValue {
  const lines = text.split('\r\n');
  let at = 0;
  const read = (): RespValue => {
    const line = lines[at++] ?? '';
    const rest = line.slice(1);
    switch (line[0]) {
      case '+':
        return { kind: 'status', text: rest };
      case '-':
        return { kind: 'error', text: rest };
      case ':':
        return { kind: 'integer', text: rest };
      case '$': {
        if (rest === '-1') return { kind: 'nil' };
        let bulk = lines[at++] ?? '';
        while (bulk.length < Number(rest) && at < lines.length) bulk += `\r\n${lines[at++]}`;
        return { kind: 'text', text: bulk };
      }
      case '*':
        return rest === '-1' ? { kind: 'nil' } : { kind: 'list', items: Array.from({ length: Number(rest) }, read) };
      default:
        return { kind: 'text', text: line };
    }
  };
  return read();
}

function rawText(value: RespValue): string {
  if (value.kind === 'nil') return '';
  return value.kind === 'list' ? value.items.map(rawText).join('\n') : value.text;
}

function wordedText(value: RespValue): string {
  switch (value.kind) {
    case 'nil':
      return '(nil)';
    case 'integer':
      return `(integer) ${value.text}`;
    case 'error':
      return `(error) ${value.text}`;
    case 'text':
      return JSON.stringify(value.text);
    case 'status':
      return value.text;
    case 'list':
      return value.items.length === 0
        ? '(empty array)'
        : value.items.map((item, i) => `${i + 1}) ${wordedText(item)}`).join('\n');
  }
}
