/**
 * `psql` and `pg_isready` send queries to postgres, and `psql` prints the rows as a table. Source of the layout:
 * psql 15.
 * A request is a line `startup user=U database=D password=P` followed by the query. The response is JSON (`SqlAnswer`).
 * Simplified: one exchange replaces PostgreSQL's protocol. Only containers have the prompt, where Ctrl-C
 * ends the program.
 */
import type { CallResult } from '../../protocol/network-call.ts';
import { identityOf } from '../accounts.ts';
import { readOptions } from '../text/getopt.ts';
import { type Client, type ClientIo, exitWithError, tcpCall, textCall } from './client.ts';

/** A column's type, as `images/sql/data.ts` describes it, or the type of its elements. */
export interface SqlField extends Partial<Record<'bits' | 'length' | 'scale' | 'width', number>> {
  kind: string;
  title: string;
  isUnsigned?: boolean;
  isArray?: boolean;
  table?: string | undefined;
}

export interface SqlNotice {
  severity: 'NOTICE' | 'WARNING';
  code: string;
  message: string;
}

export interface SqlResult {
  tag: string;
  columns: string[];
  /** For each column, such as `int`, `bigint`, `timestamptz` or `text[]`. */
  types?: string[];
  fields?: readonly SqlField[] | undefined;
  rows: (string | number | null)[][];
  /** MySQL's first new serial number, and how many rows its `UPDATE` has really changed. */
  insertId?: number;
  changed?: number;
  /** PostgreSQL's. Simplified: only a program's driver gets them. */
  notices?: SqlNotice[];
}

/** The further fields of an error in PostgreSQL. `gap` names what is not simulated, if that is the cause. */
export type SqlErrorFields = Partial<
  Record<'code' | 'detail' | 'position' | 'table' | 'column' | 'constraint' | 'gap', string>
>;

/** An error's `message` is in PostgreSQL's words. `mysql` has MySQL's, as `1146 (42S02): ...`. */
export type SqlOutcome =
  | ({ ok: true } & SqlResult)
  | ({ ok: false; severity: 'FATAL' | 'ERROR'; message: string; mysql?: string } & SqlErrorFields);

/** The response of a simulated SQL server: the last statement's outcome, those before it, and `swarmscope:` notes. */
export type SqlAnswer = SqlOutcome & {
  earlier?: SqlOutcome[];
  notes?: string[];
  /** `ON_ERROR_STOP` has ended the script. */
  isStopped?: boolean;
};

/** The first line of a script that goes on after an error. */
export const KEEP_GOING = '\\unset ON_ERROR_STOP\n';

const STOP_ON_ERROR = '\\set ON_ERROR_STOP on\n';

/** Finds either line at the start of a text. */
export const ON_ERROR_STOP = /^\\(un)?set +ON_ERROR_STOP\b *(.*)/;

const isOn = (value: string): boolean => !/^'?(0|off?|no?|f(alse)?)'?$/i.test(value.trim());

/** Returns nothing if the text does not start with such a line. */
export function stopsOnError(text: string): boolean | undefined {
  const match = ON_ERROR_STOP.exec(text);
  return match ? !match[1] && isOn(match[2]!) : undefined;
}

export const loginLine = (user: string, password: string, database: string): string =>
  `startup user=${user} database=${database} password=${password}\n`;

/** Prints the answer's notes, and returns its outcomes in order. */
export function outcomesOf(io: ClientIo, answer: SqlAnswer): SqlOutcome[] {
  for (const note of answer.notes ?? []) io.write('stderr', `${note}\n`);
  return [...(answer.earlier ?? []), answer];
}

interface PsqlState {
  host: string;
  port: number;
  tuplesOnly: boolean;
  isUnaligned?: boolean;
  isQuiet?: boolean;
  /** The statements come from a file or from standard input, and not from `-c`. */
  isScript?: boolean;
  /** Present if statements are read line by line. */
  session?: Session;
}

interface Session {
  /** The first line of every request. */
  login: string;
  database: string;
  /** The lines of an unfinished statement. */
  unfinished: string;
  /** True after the end of the input. */
  ended: boolean;
  /** The line that says what an error does. It follows `login`. */
  mode: string;
}

const OPTIONS = {
  short: 'tAqwWXlxaeb1h:p:U:d:c:f:v:',
  long: {
    'host=': 'h',
    'port=': 'p',
    'username=': 'U',
    'user=': 'U',
    'dbname=': 'd',
    'command=': 'c',
    'tuples-only': 't',
    'file=': 'f',
    'set=': 'v',
    'variable=': 'v',
    'no-align': 'A',
    'echo-all': 'a',
    'single-transaction': '1',
    'no-password': 'w',
    'no-psqlrc': 'X',
    quiet: 'q',
    list: 'l',
  },
};

export const psql: Client<PsqlState> = {
  name: 'psql',
  start(io, args) {
    const read = readOptions(args, OPTIONS);
    if (!read.ok)
      return exitWithError(io, `swarmscope: psql ${read.error.option} is not simulated, or lacks its value.`, 1);
    const { options } = read;
    for (const flag of [...'xaeb1'].filter(options.has))
      io.write('stderr', `swarmscope: psql -${flag} has no effect here.\n`);
    // The operands are `[DBNAME [USER]]`. A connection string wins over the options, and those over the environment.
    const given = connectionOf(options.value('d') ?? options.operands[0] ?? '');
    const operand = options.operands[options.has('d') ? 0 : 1];
    const user = given.user || (options.value('U') ?? operand ?? defaultUser(io));
    const database = given.dbname || (options.has('l') ? 'postgres' : (io.env.PGDATABASE ?? user));
    const commands = options.has('l') ? '\\l' : options.values('c').join('\n;');
    const files = options.values('f').map((path) => ({ path, text: path === '-' ? io.stdin : io.readFile(path) }));
    const absent = files.find(({ text }) => text === null);
    if (absent) return exitWithError(io, `psql: error: ${absent.path}: No such file or directory`, 1);
    const query =
      [commands, ...files.map(({ text }) => text)].filter((text) => text !== '').join('\n;') || io.stdin.trim();
    // A name without `=` unsets the variable.
    const stop = options
      .values('v')
      .findLast((text) => /^ON_ERROR_STOP\b/.test(text))
      ?.split('=')[1];
    const mode = stop !== undefined && isOn(stop) ? STOP_ON_ERROR : commands === '' ? KEEP_GOING : '';
    if (query === '' && !io.readLine)
      return exitWithError(io, 'psql: no statement. Pass one with -c, or get a prompt with docker exec -it.', 1);
    const state: PsqlState = {
      host: given.host || (options.value('h') ?? io.env.PGHOST ?? 'localhost'),
      port: Number(given.port || (options.value('p') ?? io.env.PGPORT ?? 5432)),
      tuplesOnly: options.has('t'),
      isUnaligned: options.has('A'),
      isQuiet: options.has('q'),
      isScript: commands === '',
    };
    const password = given.password ?? io.env.PGPASSWORD ?? '';
    const login = loginLine(user, password, database);
    if (query === '') {
      state.session = { login, database, unfinished: '', ended: false, mode };
      io.connect('query', { ...tcpCall(state.host, state.port, textCall(login)), hold: true });
    } else ask(io, state, `${login}${mode}${query}`);
    return state;
  },
  answered: print,
  closed(io) {
    exitWithError(io, 'server closed the connection unexpectedly', 2);
  },
  typed(io, state, line) {
    if (!state.session) return;
    const { session } = state;
    const text = `${session.unfinished}${line ?? ''}`.trim();
    session.ended = line === null;
    if (line?.trim() === '\\q' || /^(exit|quit);?$/.test(text)) return io.exit(0);
    if (text === '') return nextLine(io, session);
    if (ON_ERROR_STOP.test(text)) session.mode = stopsOnError(text) ? STOP_ON_ERROR : KEEP_GOING;
    // A statement ends with a semicolon outside quotes and comments. A backslash command needs none.
    const bare = text.replace(QUOTED, (part) => (part.startsWith('--') ? '' : "''")).trim();
    const isComplete = session.ended || bare.startsWith('\\') || /(^|;)$/.test(bare);
    session.unfinished = isComplete ? '' : `${text}\n`;
    if (isComplete) io.send('query', textCall(`${session.login}${session.mode}${text}`));
    else nextLine(io, session);
  },
};

/** Strings, quoted names, the bodies of functions and comments, each of which may still be open. */
const QUOTED = /'[^']*('|$)|"[^"]*("|$)|\$([a-z_]\w*|)\$.*?(\$\3\$|$)|--[^\n]*/gis;

/** Returns `PGUSER`, or else the process's user. An account without a known name is taken to be `postgres`. */
function defaultUser({ env, user }: ClientIo): string {
  return env.PGUSER ?? (identityOf(user ?? env.USER ?? '').user.name || 'postgres');
}

/** Reads a database's name, a URI, or `host=H dbname=D ...`. */
function connectionOf(text: string): Partial<Record<string, string>> {
  const uri =
    /^postgres(?:ql)?:\/\/(?:(?<user>[^:@]*)(?::(?<password>[^@]*))?@)?(?<host>[^:/?]*):?(?<port>\d*)\/?(?<dbname>[^?]*)/;
  const pairs = [...text.matchAll(/(\w+)='?([^\s&']*)/g)].map(([, name, value]) => [name, value]);
  const parts = uri.exec(text)?.groups ?? (pairs.length > 0 ? {} : { dbname: text });
  const decoded = (part = ''): string =>
    part.replace(/%([\da-f]{2})/gi, (_, hex) => String.fromCharCode(Number(`0x${hex}`)));
  return Object.fromEntries([...Object.entries(parts).map(([name, part]) => [name, part && decoded(part)]), ...pairs]);
}

/** Simplified: the owner, template, encoding and locale have no effect. */
export const createdb: Client<PsqlState> = {
  ...psql,
  name: 'createdb',
  start(io, args) {
    const long = { ...OPTIONS.long, 'owner=': 'O', 'template=': 'T', 'encoding=': 'E', 'locale=': 'E' };
    const read = readOptions(args, { short: 'ewh:p:U:O:T:E:', long });
    if (!read.ok) return exitWithError(io, `swarmscope: createdb ${read.error.option} is not simulated.`, 1);
    const { value, values, operands } = read.options;
    const login = [...'hpU'].flatMap((flag) => values(flag).flatMap((one) => [`-${flag}`, one]));
    const name = operands[0] ?? io.env.PGDATABASE ?? value('U') ?? defaultUser(io);
    return psql.start(io, [...login, '-qd', 'postgres', '-c', `CREATE DATABASE "${name}"`]);
  },
};

function nextLine(io: ClientIo, { database, unfinished, ended }: Session): void {
  if (ended) io.exit(0);
  else io.readLine?.(`${database}${unfinished === '' ? '=' : '-'}# `);
}

function ask(io: ClientIo, { host, port }: { host: string; port: number }, body: string): void {
  io.connect('query', tcpCall(host, port, textCall(body)));
}

function print(io: ClientIo, state: PsqlState, _token: string, result: CallResult): void {
  const { host, port, session, isScript } = state;
  if (!result.ok) {
    if (result.reason === 'name not found')
      return void exitWithError(
        io,
        `psql: error: could not translate host name "${host}" to address: Name or service not known`,
        2,
      );
    const problem = result.reason === 'connection refused' ? 'Connection refused' : 'Connection timed out';
    const hint = '\tIs the server running on that host and accepting TCP/IP connections?';
    const place = `"${host}"${result.remote ? ` (${result.remote.address})` : ''}, port ${port}`;
    return void exitWithError(io, `psql: error: connection to server at ${place} failed: ${problem}\n${hint}`, 2);
  }
  const { body } = result.response;
  if (!body.startsWith('{"ok":'))
    return void exitWithError(io, `psql: error: received invalid response to SSL negotiation: ${body.slice(0, 1)}`, 2);
  const answer = JSON.parse(body) as SqlAnswer;
  if (!answer.ok && answer.severity === 'FATAL') {
    const place = `connection to server at "${host}" (${result.remote.address}), port ${port} failed`;
    return void exitWithError(io, `psql: error: ${place}: FATAL:  ${answer.message}`, 2);
  }
  for (const outcome of outcomesOf(io, answer))
    if (!outcome.ok)
      io.write('stderr', `ERROR:  ${outcome.message}\n${outcome.detail ? `DETAIL:  ${outcome.detail}\n` : ''}`);
    else {
      if (outcome.columns.length > 0) io.write('stdout', tableText(outcome, state));
      if (!/^(SELECT \d+)?$/.test(outcome.tag) && !state.isQuiet) io.write('stdout', `${outcome.tag}\n`);
      const entered = /^You are now connected to database "(.*?)"/.exec(outcome.tag)?.[1];
      if (session && entered) session.database = entered;
    }
  // An error in `-c` exits with 1. A script exits with 3 under `ON_ERROR_STOP`, and otherwise goes on and succeeds.
  if (session && (io.isTyped || !answer.isStopped)) nextLine(io, session);
  else if (isScript) io.exit(answer.isStopped ? 3 : 0);
  else io.exit(answer.ok ? 0 : 1);
}

/** Numbers are aligned to the right. */
export const numberColumns = ({ types = [] }: SqlResult): boolean[] =>
  types.map((type) => /^((big)?int|numeric|float)$/.test(type));

function tableText(result: SqlResult, { tuplesOnly, isUnaligned }: PsqlState): string {
  const { columns, rows } = result;
  const cells = rows.map((row) => row.map((cell) => (cell === null ? '' : String(cell))));
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`;
  if (isUnaligned)
    return (tuplesOnly ? cells : [columns, ...cells, [count]]).map((row) => `${row.join('|')}\n`).join('');
  const widths = columns.map((name, i) => Math.max(name.length, ...cells.map((row) => row[i]!.length)));
  const isNumber = numberColumns(result);
  const line = (row: readonly string[]): string =>
    ` ${row.map((cell, i) => (isNumber[i] ? cell.padStart(widths[i]!) : cell.padEnd(widths[i]!))).join(' | ')}`;
  if (tuplesOnly) return `${cells.map((row) => `${line(row)}\n`).join('')}\n`;
  const head = ` ${columns.map((name, i) => centred(name, widths[i]!)).join(' | ')} `;
  const rule = widths.map((width) => '-'.repeat(width + 2)).join('+');
  return `${[head, rule, ...cells.map(line), count, ''].join('\n')}\n`;
}

function centred(text: string, width: number): string {
  const left = Math.floor((width - text.length) / 2);
  return text.padStart(text.length + left).padEnd(width);
}

/** `pg_isready` checks whether postgres accepts connections. */
export const pgIsReady: Client<PsqlState> = {
  name: 'pg_isready',
  start(io, args) {
    const read = readOptions(args, {
      short: 'qh:p:U:d:t:',
      long: { ...OPTIONS.long, 'timeout=': 't' },
    });
    if (!read.ok) return exitWithError(io, `pg_isready: unrecognized option '${read.error.option}'`, 3);
    const { options } = read;
    const given = connectionOf(options.value('d') ?? '');
    const state: PsqlState = {
      host: given.host || (options.value('h') ?? io.env.PGHOST ?? '127.0.0.1'),
      port: Number(given.port || (options.value('p') ?? io.env.PGPORT ?? 5432)),
      // Here this field means that nothing is printed.
      tuplesOnly: options.has('q'),
    };
    ask(io, state, loginLine('postgres', '', 'postgres'));
    return state;
  },
  answered(io, state, _token, result) {
    const place = state.host === '127.0.0.1' ? '/var/run/postgresql' : state.host;
    const words = result.ok ? 'accepting connections' : 'no response';
    if (!state.tuplesOnly) io.write('stdout', `${place}:${state.port} - ${words}\n`);
    io.exit(result.ok ? 0 : 2);
  },
};
