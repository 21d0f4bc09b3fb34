/**
 * `mysql -e` sends a query to MySQL or MariaDB and prints the rows as a table. Source of the layout: mysql 8.0.
 * It uses the same protocol as `psql`. Simplified: it supports only `-e` and standard input.
 */
import type { CallFailure, CallResult } from '../../protocol/network-call.ts';
import { type Client, type ClientIo, exitWithError, noteIgnored, tcpCall, textCall } from './client.ts';
import { KEEP_GOING, loginLine, numberColumns, outcomesOf, type SqlAnswer, type SqlResult } from './psql.ts';

interface MysqlState {
  host: string;
  port: number;
  user: string;
  hasPassword: boolean;
  /** Tab-separated output, as when stdout is not a terminal. */
  batch: boolean;
  /** `-N`: no column headers. */
  headless: boolean;
  /** `--force`: it goes on after an error, and succeeds. */
  isForced: boolean;
}

/**
 * Parses `-uroot`, `-u root`, `-psecret` (never with a space), `--host=db` and `-e QUERY`. `values` has the options by
 * their short letters, and an empty string for a switch.
 */
function readArguments(io: ClientIo, args: readonly string[]): { values: Record<string, string>; operands: string[] } {
  const values: Record<string, string> = {};
  const operands: string[] = [];
  const long: Readonly<Record<string, string>> = {
    host: 'h',
    user: 'u',
    password: 'p',
    port: 'P',
    execute: 'e',
    batch: 'B',
    table: 't',
    'skip-column-names': 'N',
    database: 'D',
    force: 'f',
  };
  for (let i = 0; i < args.length; i++) {
    const word = args[i]!;
    if (word.startsWith('--')) {
      const [name = '', value] = word.slice(2).split(/=(.*)/s);
      const key = long[name] ?? name;
      values[key] =
        value ??
        (/^([huPeD]|protocol|socket|connect.timeout|default-character-set)$/.test(key) ? (args[++i] ?? '') : '');
    } else if (/^-[BtNsvf]+e?$/.test(word))
      for (const flag of word.slice(1)) values[flag] = flag === 'e' ? (args[++i] ?? '') : '';
    else if (/^-p/.test(word)) values.p = word.slice(2);
    else if (/^-[huPeDS]/.test(word)) values[word[1]!] = word.length > 2 ? word.slice(2) : (args[++i] ?? '');
    else if (word.startsWith('-')) noteIgnored(io, `the option ${word}`);
    else operands.push(word);
  }
  return { values, operands };
}

/** The options, and the lines so far, while standard input is being read. */
interface Reading {
  values: Record<string, string>;
  lines: string[];
  asked?: MysqlState;
}

const sqlClient = (name: string): Client<Reading> => {
  const send = (io: ClientIo, state: Reading, query: string): void => {
    state.asked = ask(io, name, state.values, state.values.f === undefined ? query : KEEP_GOING + query);
  };
  return {
    name,
    start(io, args) {
      const { values, operands } = readArguments(io, args);
      const state: Reading = { values: { D: operands[0] ?? '', ...values }, lines: [] };
      const query = values.e ?? io.stdin.trim();
      if (query !== '') send(io, state, query);
      else if (io.readLine && !io.isTyped) io.readLine('');
      else return exitWithError(io, 'swarmscope: the prompt of mysql is not simulated. Pass a statement with -e.', 1);
      return state;
    },
    typed(io, state, line) {
      if (line === null) return send(io, state, state.lines.splice(0).join('\n'));
      state.lines.push(line);
      io.readLine?.('');
    },
    answered: (io, { asked }, token, result) => print(io, asked!, token, result),
  };
};

export const mysql = sqlClient('mysql');

const UPTIME = "SHOW STATUS LIKE 'Uptime'";

/** Supports `ping`, `status`, `version`, `password NEW` and `create DATABASE`. */
const adminClient = (name: string): Client<MysqlState & { verb: string }> => ({
  name,
  start(io, args) {
    const { values, operands } = readArguments(io, args);
    const [verb = '', operand = ''] = operands;
    const queries: Readonly<Record<string, string>> = {
      ping: '',
      status: UPTIME,
      version: UPTIME,
      password: `ALTER USER USER() IDENTIFIED BY '${operand.replaceAll("'", "''")}'`,
      create: `CREATE DATABASE ${operand}`,
    };
    if (Object.hasOwn(queries, verb)) return { ...ask(io, name, values, queries[verb]!), verb };
    const note = `swarmscope: mysqladmin has only these commands here: ${Object.keys(queries).join(', ')}`;
    if (!/^(ext|proc|var)/.test(verb)) return exitWithError(io, note, 1);
    // `extended-status`, `processlist` and `variables` still connect, so a health check learns if the server is up.
    io.write('stderr', `${note}\n`);
    return { ...ask(io, name, values, ''), verb };
  },
  answered(io, state, _token, result) {
    const answer = answerOf(state, result);
    if (typeof answer === 'string' || !answer.ok) {
      const error = (typeof answer === 'string' ? answer : mysqlError(answer)).replace(/^.*?: /, '');
      // A server that denies access is running, which is all that `ping` asks.
      const code = state.verb === 'ping' && result.ok ? 0 : 1;
      return void exitWithError(io, `${name}: connect to server at '${state.host}' failed\nerror: '${error}'`, code);
    }
    if (state.verb === 'ping') io.write('stdout', 'mysqld is alive\n');
    else if (state.verb === 'status' || state.verb === 'version')
      io.write('stdout', `Uptime: ${answer.rows[0]?.[1] ?? 0}  Threads: 2  Slow queries: 0\n`);
    io.exit(0);
  },
});

/** MariaDB's `healthcheck.sh`. Simplified: each of its tests passes once the server accepts connections. */
const healthcheck: Client<MysqlState> = {
  name: 'healthcheck.sh',
  start: (io) => ask(io, 'healthcheck.sh', {}, ''),
  answered(io, state, _token, result) {
    if (result.ok) io.exit(0);
    else exitWithError(io, connectionError(state, result.reason), 1);
  },
};

/** The other clients in the images of MySQL and MariaDB. */
export const mysqlTools = [
  adminClient('mysqladmin'),
  healthcheck,
  sqlClient('mariadb'),
  adminClient('mariadb-admin'),
] as readonly Client[];

/** Logs in and sends the query. `values` are the options by their short letters, such as `h` for the host. */
function ask(io: ClientIo, name: string, values: Readonly<Record<string, string>>, query: string): MysqlState {
  const password = values.p || (io.env.MYSQL_PWD ?? '');
  const state: MysqlState = {
    host: values.h ?? io.env.MYSQL_HOST ?? 'localhost',
    port: Number(values.P ?? io.env.MYSQL_TCP_PORT ?? 3306),
    user: values.u ?? 'root',
    hasPassword: password !== '',
    // `-t` forces a table. `-B` (batch) and `-s` (silent) turn it off.
    batch: values.t === undefined && ((values.B ?? values.s) !== undefined || !io.isTerminal),
    isForced: values.f !== undefined,
    headless: (values.N ?? values.s) !== undefined,
  };
  if (values.p && name.startsWith('mysql'))
    io.write('stderr', `${name}: [Warning] Using a password on the command line interface can be insecure.\n`);
  const isSocket = state.host === 'localhost' && values.P === undefined;
  const port = isSocket ? Number(io.readFile(MYSQL_SOCKET)) || state.port : state.port;
  io.connect('query', tcpCall(state.host, port, textCall(loginLine(state.user, password, values.D ?? '') + query)));
  return state;
}

/** A server on another port than the default writes that port to this file, which stands for its Unix socket. */
export const MYSQL_SOCKET = '/tmp/mysql.sock';

export function mysqlError({ mysql, message }: Extract<SqlAnswer, { ok: false }>): string {
  return `ERROR ${mysql?.replace('):', ') at line 1:') ?? message}`;
}

/** Returns the server's answer, or the error of a connection or login that has failed. */
function answerOf(state: MysqlState, result: CallResult): SqlAnswer | string {
  const { host, port, user, hasPassword } = state;
  if (!result.ok) return connectionError(state, result.reason);
  const { body } = result.response;
  if (!body.startsWith('{"ok":')) return `ERROR 2013 (HY000): Lost connection to MySQL server at '${host}:${port}'`;
  const answer = JSON.parse(body) as SqlAnswer;
  if (answer.ok || answer.severity !== 'FATAL') return answer;
  if (answer.mysql) return `ERROR ${answer.mysql}`;
  const from = host === 'localhost' ? host : result.local.address;
  return `ERROR 1045 (28000): Access denied for user '${user}'@'${from}' (using password: ${hasPassword ? 'YES' : 'NO'})`;
}

function print(io: ClientIo, state: MysqlState, _token: string, result: CallResult): void {
  const answer = answerOf(state, result);
  if (typeof answer === 'string') return void exitWithError(io, answer, 1);
  for (const outcome of outcomesOf(io, answer))
    if (!outcome.ok) io.write('stderr', `${mysqlError(outcome)}\n`);
    else if (outcome.columns.length > 0) io.write('stdout', (state.batch ? batchText : tableText)(outcome, state));
  io.exit(answer.ok || state.isForced ? 0 : 1);
}

function connectionError({ host, port }: MysqlState, reason: CallFailure): string {
  if (reason === 'name not found') return `ERROR 2005 (HY000): Unknown MySQL server host '${host}' (-2)`;
  if (reason === 'connection refused' && host === 'localhost')
    return "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)";
  // These are Linux's ECONNREFUSED, EHOSTUNREACH and ETIMEDOUT.
  const errno = reason === 'connection refused' ? 111 : reason.endsWith('unreachable') ? 113 : 110;
  return `ERROR 2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${errno})`;
}

function cellsOf({ rows }: SqlResult): string[][] {
  return rows.map((row) => row.map((cell) => (cell === null ? 'NULL' : String(cell))));
}

function batchText(answer: SqlResult, { headless }: MysqlState): string {
  const lines = [...(headless ? [] : [answer.columns]), ...cellsOf(answer)];
  return lines.map((line) => `${line.join('\t')}\n`).join('');
}

function tableText(answer: SqlResult, { headless }: MysqlState): string {
  const cells = cellsOf(answer);
  const { columns } = answer;
  const widths = columns.map((name, i) => Math.max(headless ? 0 : name.length, ...cells.map((row) => row[i]!.length)));
  const isNumber = numberColumns(answer);
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (row: readonly string[], isHead: boolean): string =>
    `|${row.map((cell, i) => ` ${isNumber[i] && !isHead ? cell.padStart(widths[i]!) : cell.padEnd(widths[i]!)} `).join('|')}|`;
  const head = headless ? [] : [line(columns, true), rule];
  return `${[rule, ...head, ...cells.map((row) => line(row, false)), ...(cells.length > 0 ? [rule] : [])].join('\n')}\n`;
}
