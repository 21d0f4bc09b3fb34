/**
 * Postgres and MySQL. They initialize an empty data directory, run the files in `/docker-entrypoint-initdb.d`, and then
 * accept queries. They read their data at the start, and write it after every change.
 *
 * MySQL locks its data. PostgreSQL's lock does not reach other containers, so two servers overwrite each other's changes.
 *
 * Simplified: during an init script the port is open, and other containers are told that the server is starting.
 */

import { MARKER_PREFIX } from '../../docker/behaviour/labels.ts';
import { milliseconds } from '../../engine/kernel/time.ts';
import type { Program, ProgramContext } from '../../engine/runtime/program.ts';
import { type AppRequest, textRequest } from '../../engine/runtime/sockets.ts';
import { MYSQL_SOCKET, mysqlError } from '../../lib/clients/mysql.ts';
import { loginLine, type SqlAnswer } from '../../lib/clients/psql.ts';
import type { Micros } from '../../protocol/events.ts';
import { isGoneFrom } from '../catalogue/image-tools.ts';
import { metadataOfImage } from '../catalogue/metadata.ts';
import { INIT_FILE, type ServerData } from '../sql/data.ts';
import { initialSettings, isSimulated } from '../sql/settings.ts';
import { countOf } from '../sql/store/heap.ts';
import { listenAt } from './bind-address.ts';
import { foreignData, noteOptions } from './data-file.ts';
import { type DatabaseImage, MYSQL, POSTGRES } from './database-images.ts';
import { derived } from './derived-context.ts';
import { endsOnSignal, jsonObject, variable } from './http-server.ts';
import { probesOf } from './probes.ts';
import { accept, disconnect, receive, SERVE, serve, shutDown } from './sql-connections.ts';
import { readServerData, writeServerData } from './sql-files.ts';
import { execute, flavourOf, type SqlServer } from './sql-server.ts';
import { SQL_FILE } from './stored-data.ts';

export interface DatabaseState extends SqlServer {
  /** The shell of the init script that is running. */
  shell: unknown;
  /** Set while another server has locked the data. */
  waiting?: { argv: readonly string[]; tries: number } | undefined;
}

const INITIALISE_TIME: Micros = milliseconds(1400);
const START_TIME: Micros = milliseconds(250);
const INIT_DIRECTORY = '/docker-entrypoint-initdb.d';
/** Scripts edit these files of PostgreSQL's data directory. */
const CONFIG_FILES = ['postgresql.conf', 'pg_hba.conf'];
const CONFIG_NOTE = `swarmscope: ${CONFIG_FILES.join(' and ')} are not read, so changes to them have no effect.`;
const SECOND_SERVER =
  "swarmscope: another PostgreSQL server is running on this data folder, and its lock does not reach this container. Here each overwrites the other's rows. Real servers also corrupt the files, and may never start again.";
const CONFIG_TEXT = `# ${CONFIG_NOTE}\n`;
/** The timer that continues the start. */
const CONTINUE = 'ready';
/** InnoDB asks for its lock once a second. */
const LOCK = { timer: 'lock', interval: milliseconds(1000), tries: 100 };
/** The prefix of the timer that reports an init script's exit code. */
const SCRIPT_ENDED = 'script-ended/';
/** The shell's exit code for syntax that it does not know, such as bash's arrays. */
const UNKNOWN_SYNTAX = '2';

/** Creates the server program for one `kind` of image, PostgreSQL or MySQL. `initShell` runs its init scripts. */
export function database(kind: DatabaseImage, initShell: Program): Program<DatabaseState | null> {
  return {
    name: kind.name,
    start(context, argv) {
      if (argv[1] === '--version' || argv[1] === '-V') {
        context.log('stdout', `${argv[0]} ${kind.name === 'mysql' ? ' Ver' : '(PostgreSQL)'} ${kind.version(context)}`);
        context.exit(0);
        return null;
      }
      return begin(context, kind, argv, 0);
    },
    locks: (state) => (state?.waiting ? undefined : state?.file),
    holds: (state) =>
      state?.data.tables.length && !state.waiting ? { unit: 'row', count: countsOf(state.data).row } : undefined,
    records: (state) =>
      state && !state.initFiles && !state.waiting
        ? { counts: countsOf(state.data), path: state.file, seeded: state.seeded }
        : undefined,
    timer(context, state, timer) {
      if (!state) return;
      if (timer === LOCK.timer && state.waiting)
        return void Object.assign(state, begin(context, kind, state.waiting.argv, state.waiting.tries));
      if (timer === SERVE) return serve({ context, kind, server: state });
      if (timer === CONTINUE) return continueStart(context, kind, state, initShell);
      // Any other timer belongs to the shell of the running init script.
      if (!timer.startsWith(SCRIPT_ENDED))
        return void (state.shell && initShell.timer?.(scriptContext(context, kind, state), state.shell, timer));
      const code = timer.slice(SCRIPT_ENDED.length);
      state.shell = null;
      if (code === UNKNOWN_SYNTAX)
        skipInit(context, state, 'the rest of this script was skipped. It may need more of bash than is simulated.');
      if (code === '0' || code === UNKNOWN_SYNTAX) context.schedule(1, CONTINUE);
      else context.exit(Number(code));
    },
    answer(context, state, token, result) {
      if (state?.shell) initShell.answer?.(scriptContext(context, kind, state), state.shell, token, result);
    },
    resolved(context, state, token, answer) {
      if (state?.shell) initShell.resolved?.(scriptContext(context, kind, state), state.shell, token, answer);
    },
    accept(context, state, incoming) {
      if (state) accept({ context, kind, server: state }, incoming);
      return state !== null;
    },
    request(context, state, incoming) {
      if (state) receive({ context, kind, server: state }, incoming);
    },
    hungUp(context, state, connection) {
      if (state) disconnect({ context, kind, server: state }, connection);
    },
    signal(context, state, signal) {
      const isFast = signal === 'INT' && !context.earlier.includes('lenientConnections');
      if (signal === 'TERM' || signal === 'INT') context.log('stderr', (isFast && kind.interrupted) || kind.stopped);
      if (state && (signal === 'TERM' || signal === 'INT')) shutDown({ context, kind, server: state });
      return endsOnSignal(context, state, signal);
    },
  };
}

/** Starts the server, or asks for the lock again later. It has been refused `tries` times. */
function begin(
  context: ProgramContext,
  kind: DatabaseImage,
  argv: readonly string[],
  tries: number,
): DatabaseState | null {
  const state = open(context, kind, argv);
  if (typeof state === 'string') return refuse(context, state, 1);
  if (!state.waiting) {
    context.schedule(state.initFiles ? INITIALISE_TIME : START_TIME, CONTINUE);
    return { ...state, ...(tries > 0 && { waiting: undefined }) };
  }
  context.log('stderr', '[ERROR] [InnoDB] Unable to lock ./ibdata1 error: 11');
  if (tries >= LOCK.tries) return refuse(context, '[ERROR] [Server] Aborting', 1);
  context.schedule(LOCK.interval, LOCK.timer);
  return { ...state, waiting: { argv, tries: tries + 1 } };
}

function countsOf({ tables }: ServerData): { row: number; table: number } {
  return { row: tables.reduce((sum, table) => sum + countOf(table), 0), table: tables.length };
}

function refuse(context: ProgramContext, lines: string, code: number): null {
  for (const line of lines.split('\n')) context.log('stderr', line);
  context.exit(code);
  return null;
}

/** Reads `--name=value`, `-c name=value` and `-p PORT`. */
function settingsOf(argv: readonly string[]): Record<string, string> {
  const pairs = argv.flatMap((word, i) => {
    const [, name, value] = /^(?:--)?(\w[\w.-]*)=(.*)$/s.exec(word) ?? [];
    if (name !== undefined) return [[name.replaceAll('-', '_'), value]];
    return /^(-[pP]|--port)$/.test(argv[i - 1] ?? '') ? [['port', word]] : [];
  });
  return Object.fromEntries(pairs);
}

/** Reads the data directory, or fills an empty one. Returns the error if the server cannot start. */
function open(context: ProgramContext, kind: DatabaseImage, argv: readonly string[]): DatabaseState | string {
  const settings = settingsOf(argv);
  const port = Number(settings.port ?? variable(context, kind.portVariable) ?? kind.port);
  const directory = kind.dataDirectory(context, settings);
  const file = `${directory}/${SQL_FILE}`;
  const saved = readServerData(context, file);
  // `foreign` means that the file is not in this simulator's format.
  if (saved === 'foreign') return foreignData(file);
  // An image outside the catalogue may have another entry point.
  const isKnown = !context.image || metadataOfImage(context.image) !== undefined;
  const refusal = isKnown ? kind.refusal(context, argv, saved) : null;
  if (refusal !== null) return refusal;
  const data = saved ?? newData(context, kind, isKnown);
  if (typeof data === 'string') return data;
  const server = {
    port,
    startedAt: context.now,
    settings,
    file,
    data,
    shell: null,
    connections: new Map(),
    streams: new Map(),
    pending: [],
    busyUntil: 0,
  };
  if (kind === MYSQL && !context.earlier.includes('standInCode')) {
    if (context.isLocked?.(file)) return { ...server, initFiles: null, waiting: { argv, tries: 0 } };
    // The server upgrades older data, which the older release then refuses.
    data.version = kind.version(context);
  }
  if (kind === POSTGRES && !context.earlier.includes('standInCode') && context.isLocked?.(file))
    context.log('stderr', SECOND_SERVER);
  // Like the real servers, it refuses to initialize a directory that holds other files.
  const hasOtherFiles = context.files
    .list(directory)
    ?.some((name) => !name.startsWith(kind === POSTGRES ? MARKER_PREFIX : '.'));
  if (!saved && isKnown && hasOtherFiles) return kind.notEmpty(directory);
  const written = writeServerData(context, file, data);
  if (!written.ok) return `chown: changing ownership of '${directory}': ${written.message}`;
  context.log('stdout', kind.prefix + kind.begins(directory, !saved));
  const configs = kind === POSTGRES ? CONFIG_FILES.map((name) => `${directory}/${name}`) : [];
  if (!saved) for (const path of configs) context.files.write(path, CONFIG_TEXT);
  if (configs.some((path) => (context.files.read(path) ?? CONFIG_TEXT) !== CONFIG_TEXT))
    context.log('stderr', CONFIG_NOTE);
  // This takes the names from `--name`, `name=value` and `-x`, to note those that are not simulated.
  const options = argv
    .slice(1)
    .flatMap((word) => /^(?:--([\w.-]+)|([\w.-]+)=|(-[^cpP]))/.exec(word)?.slice(1).find(Boolean) ?? []);
  const flavour = flavourOf(context, kind, server);
  noteOptions(
    context,
    options.filter(
      (name) =>
        !/^tcp[-_]keepalives[-_](idle|interval|count)$/.test(name) &&
        !/^(port|datadir|listen[-_]addresses|bind[-_]address)$/.test(name) &&
        !isSimulated(flavour, name.replaceAll('-', '_')),
    ),
  );
  const initFiles = saved ? null : (context.files.list(INIT_DIRECTORY) ?? []).filter((name) => !name.startsWith('.'));
  return { ...server, initFiles };
}

/**
 * Returns a new server's accounts and databases, or the entry point's error. An image outside the catalogue gets no
 * error: it trusts every login, and any database is assumed to exist (`skipped`).
 */
function newData(context: ProgramContext, kind: DatabaseImage, isKnown: boolean): ServerData | string {
  const given = kind.setUp(context);
  if (typeof given === 'string' && isKnown) return given;
  const { user, database } = kind.owner(context);
  const access = typeof given === 'string' ? { trust: true, passwords: { [user]: '' }, databases: [database] } : given;
  const databases = [...new Set(access.databases.filter(Boolean))];
  return { ...access, databases, version: kind.version(context), tables: [], skipped: isKnown ? [] : ['database'] };
}

/** Runs the next init file, or opens the port after the last. Source: the entry point's `docker_process_init_files`. */
function continueStart(context: ProgramContext, kind: DatabaseImage, state: DatabaseState, initShell: Program): void {
  const log = (text: string): void => context.log('stdout', kind.prefix + text);
  const name = state.initFiles?.[0];
  if (name === undefined) {
    if (state.initFiles) log(kind.initialised);
    if (state.initFiles) state.seeded = countsOf(state.data);
    state.initFiles = null;
    context.log('stderr', kind.ready(state.port));
    return listen(context, kind, state);
  }
  const path = `${INIT_DIRECTORY}/${name}`;
  const text = context.files.read(path);
  state.initFiles?.shift();
  const isRun = /\.(sql|sh)$/.test(name);
  if (/\.sql\.\w+$/.test(name) && /(gz|xz|zst|bz2)$/.test(name))
    skipInit(context, state, `${path} was skipped. Compressed files are not simulated.`);
  else log(`/usr/local/bin/docker-entrypoint.sh: ${isRun ? 'running' : 'ignoring'} ${path}`);
  if (isRun && text === null)
    return void refuse(context, `${path}: ${context.files.isFolder(path) ? 'Is a directory' : 'Permission denied'}`, 1);
  if (name.endsWith('.sh') && CONFIG_FILES.some((file) => text?.includes(file))) context.log('stderr', CONFIG_NOTE);
  if (name.endsWith('.sh')) return startScript(context, kind, state, initShell, path);
  const script = { text: isRun ? (text ?? '') : '', outcomes: [], notes: [] };
  const settings = initialSettings(flavourOf(context, kind, state));
  const connection = { id: INIT_FILE, ...kind.owner(context), settings, defaults: settings };
  const { answer } = execute({ context, kind, server: state }, connection, script);
  for (const note of answer?.notes ?? []) context.log('stderr', note);
  if (!answer || answer.ok) context.schedule(1, CONTINUE);
  else if (kind === MYSQL) refuse(context, mysqlError(answer), 1);
  else refuse(context, `psql:${path}: ERROR:  ${answer.message}`, 3);
}

/** Logs that part of the init files did not run. As it may have created a database, any is then assumed to exist. */
function skipInit(context: ProgramContext, { data, file }: DatabaseState, note: string): void {
  context.log('stderr', `swarmscope: ${note}`);
  data.skipped.push('database');
  writeServerData(context, file, data);
}

function listen(context: ProgramContext, kind: DatabaseImage, { port, settings }: DatabaseState): void {
  context.sockets.unlisten(port);
  // Both servers turn keep-alive on. Only PostgreSQL has settings for it.
  const { tcp_keepalives_idle: idle, tcp_keepalives_interval: interval, tcp_keepalives_count: count } = settings;
  const probes = probesOf({ idle, interval, count });
  listenAt(context, port, settings.listen_addresses ?? settings.bind_address, probes);
  if (kind === MYSQL && port !== kind.port) context.files.write(MYSQL_SOCKET, String(port));
}

/** An executable script runs in a shell of its own. Any other is read by the entry point's, which stops at an error. */
function startScript(
  context: ProgramContext,
  kind: DatabaseImage,
  state: DatabaseState,
  initShell: Program,
  path: string,
): void {
  const { user, database } = kind.owner(context);
  const client =
    kind === MYSQL
      ? `MYSQL_PWD="$MYSQL_ROOT_PASSWORD" ${isGoneFrom(context, 'mysql') ? 'mariadb' : 'mysql'} -D '${database}'`
      : `psql -v ON_ERROR_STOP=1 -U '${user}' -d '${database}'`;
  const isExecutable = ((context.files.stat(path)?.mode ?? 0) & 0o111) !== 0;
  const text = isExecutable ? 'sh "$0"' : `docker_process_sql() { ${client} "$@"; }; set -e; . "$0"`;
  listen(context, kind, state);
  state.shell = initShell.start(scriptContext(context, kind, state), ['sh', '+D', '-c', text, path]);
}

/** Returns the context of an init script, with the variables that the real entry point exports to it. */
function scriptContext(context: ProgramContext, kind: DatabaseImage, { data, port }: DatabaseState): ProgramContext {
  const { user, database } = kind.owner(context);
  const password = data.passwords[user] ?? '';
  const exported =
    kind === MYSQL
      ? [`MYSQL_ROOT_PASSWORD=${password}`, `MYSQL_DATABASE=${database}`]
      : [`POSTGRES_USER=${user}`, `POSTGRES_DB=${database}`, `POSTGRES_PASSWORD=${password}`, `PGPORT=${port}`];
  const missing = exported.filter((entry) => variable(context, entry.split('=')[0]!) === undefined);
  const directory = kind === POSTGRES ? [`PGDATA=${kind.dataDirectory(context, {})}`] : [];
  return derived(context, {
    config: { ...context.config, user: kind.name, env: [...context.config.env, ...missing, ...directory] },
    stdin: false,
    exit: (code) => context.schedule(1, `${SCRIPT_ENDED}${code}`),
  });
}

/** Builds a request from the credentials and a query. */
export function sqlRequest(user: string, password: string, database: string, query: string): AppRequest {
  return textRequest(loginLine(user, password, database) + query);
}

/** Parses a database's response. Returns null if it came from something else. */
export function sqlAnswerOf(body: string): SqlAnswer | null {
  const answer = jsonObject(body);
  return typeof answer?.ok === 'boolean' ? (answer as SqlAnswer) : null;
}
