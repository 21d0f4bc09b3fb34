/**
 * The connections of a SQL server: their logins, and their requests, which may wait for a lock or take time.
 * A request is a line `startup user=U database=D password=P` followed by SQL. A program's driver sends
 * `startup user=U driver=JSON` instead (`DriverHeader`). The response is JSON (`SqlAnswer`).
 */
import * as v from 'valibot';
import { SIMULATION_EPOCH_MS, seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext, RecordCounts } from '../../engine/runtime/program.ts';
import { type IncomingRequest, type LoginRefusal, textResponse } from '../../engine/runtime/sockets.ts';
import type { DriverHeader, SqlAnswer } from '../../lib/clients/psql.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Connection, Script, ServerData } from '../sql/data.ts';
import { microsFor, type Session } from '../sql/session.ts';
import { type Flavour, initialSettings } from '../sql/settings.ts';
import { sqlEngine } from '../sql/sql.on-demand.ts';
import { type DatabaseImage, isMariaDb } from './database-images.ts';
import { jsonObject, secretVariable } from './http-server.ts';
import { writeServerData } from './sql-files.ts';

export interface SqlServer {
  port: number;
  startedAt: Micros;
  /** The server's flags, by name with underscores. */
  settings: Record<string, string>;
  file: string;
  data: ServerData;
  /** The init files that have not run yet. Null once the data directory is initialized. */
  initFiles: string[] | null;
  /** The records that the init files have created, if the data directory was initialized in this container. */
  seeded?: RecordCounts;
  connections: Map<number, Connection & { isDriver?: boolean }>;
  /** The requests that have not been answered, oldest first. One that has its `answer` waits until the server is free. */
  pending: { id: number; isHeld: boolean; script: Script; answer?: SqlAnswer; wakesAt?: Micros }[];
  /** A heavy query keeps all others waiting until then. */
  busyUntil: Micros;
}

/** The timer that goes on with the pending requests. */
export const SERVE = 'serve';

const HEADER: v.GenericSchema<DriverHeader> = v.object({
  dialect: v.picklist(['postgres', 'mysql']),
  user: v.string(),
  database: v.string(),
  password: v.string(),
  values: v.array(v.nullable(v.string())),
  allowsSeveral: v.optional(v.boolean()),
});

const fatal = (code: string, message: string, mysql?: string): SqlAnswer => ({
  ok: false,
  severity: 'FATAL',
  message,
  mysql,
  code,
});

type Login = Pick<DriverHeader, 'user' | 'database' | 'password'> & Partial<DriverHeader>;

function loginOf(line: string): Login | null {
  const header = jsonObject(/^startup user=\S* driver=(.*)$/s.exec(line)?.[1] ?? '');
  if (v.is(HEADER, header)) return header;
  const [, user, database = '', password = ''] = /^startup user=(\S*) database=(\S*) password=(.*)$/s.exec(line) ?? [];
  return user === undefined ? null : { user, database, password };
}

/** Returns why a login is refused, or null. */
function refusalOf(
  { earlier }: ProgramContext,
  { data, initFiles }: SqlServer,
  kind: DatabaseImage,
  login: Login,
  address: string,
  notes: string[],
): SqlAnswer | null {
  const { user, database, password } = login;
  const isLocal = address.startsWith('127.');
  if (initFiles && !isLocal) return fatal('57P03', 'the database system is starting up');
  const expected = ownValue(data.passwords, user);
  // Postgres trusts connections from inside the container.
  const isTrusted = kind.name === 'postgres' && isLocal;
  if (isTrusted && expected === undefined && !data.skipped.includes(user))
    return fatal('28000', `role "${user}" does not exist`);
  if (!data.trust && !isTrusted && password !== expected) {
    const denied = `1045 (28000): Access denied for user '${user}'@'${address}' (using password: ${password ? 'YES' : 'NO'})`;
    const isMysql = kind.name === 'mysql' && !earlier.includes('standInCode');
    const message = isMysql ? denied.replace(/^.*?: /, '') : `password authentication failed for user "${user}"`;
    return fatal('28P01', message, login.dialect && denied);
  }
  if (database === '' || data.databases.includes(database)) return null;
  if (data.skipped.some((word) => /^(database|source|i)$/.test(word))) {
    notes.push(`swarmscope: the database ${database} is assumed to exist, because a skipped step may have created it.`);
    return null;
  }
  const mysql =
    user === 'root'
      ? `1049 (42000): Unknown database '${database}'`
      : `1044 (42000): Access denied for user '${user}'@'%' to database '${database}'`;
  return fatal(
    '3D000',
    kind.name === 'mysql' ? mysql.replace(/^.*?: /, '') : `database "${database}" does not exist`,
    mysql,
  );
}

/** Says which part of a refused login is wrong, and how the server came by its own value. */
function wrongPartOf(
  context: ProgramContext,
  { data, file, seeded }: SqlServer,
  kind: DatabaseImage,
  login: Login,
  { code }: SqlAnswer & { ok: false },
): LoginRefusal {
  const password = ownValue(data.passwords, login.user);
  const part = code === '3D000' ? 'database' : password === undefined ? 'user' : 'password';
  const setting = kind.variableFor(context, part, login.user);
  const configured = setting && secretVariable(context, setting);
  const isIgnored = part === 'password' ? configured && configured !== password : configured === login[part];
  const stored = part === 'password' ? password : undefined;
  return { part, given: login[part], stored, setting, keptIn: isIgnored && !seeded ? file : undefined };
}

function respond(context: ProgramContext, id: number, answer: SqlAnswer, isLogged = true): void {
  if (!answer.ok && isLogged) context.log('stderr', `${answer.severity}:  ${answer.message || answer.mysql}`);
  context.sockets.respond(id, textResponse(JSON.stringify(answer)));
}

export function receive(
  context: ProgramContext,
  kind: DatabaseImage,
  server: SqlServer,
  incoming: IncomingRequest,
): void {
  const { connection: id, request, peer, hold } = incoming;
  const [, line = '', text = ''] = /^([^\n]*)\n?(.*)$/s.exec(request.body)!;
  const login = loginOf(line);
  // Simplified: MySQL really sends its greeting first, which other clients reject with another error.
  if (request.protocol === 'http' || (login?.dialect ?? kind.name) !== kind.name)
    return context.sockets.respond(id, textResponse(''));
  if (!login) return respond(context, id, fatal('08P01', 'invalid length of startup packet'));
  const script: Script = { text, values: login.values, allowsSeveral: login.allowsSeveral, outcomes: [], notes: [] };
  const isDriver = login.dialect !== undefined;
  const refusal = server.connections.get(id)?.isDriver
    ? null
    : refusalOf(context, server, kind, login, peer.address, script.notes);
  // A query without text is a readiness check, which a real server does not log.
  const isLogin = isDriver || text !== '';
  if (!refusal) context.sockets.reportLogin?.(id, null);
  else if (!refusal.ok && !server.initFiles && (isLogin || login.password !== ''))
    context.sockets.reportLogin?.(id, wrongPartOf(context, server, kind, login, refusal));
  if (refusal) return respond(context, id, refusal, isLogin);
  // Touches the file first, so that on a lost NFS mount the query waits before it has changed anything.
  context.files.stat(server.file);
  if (!server.connections.has(id))
    server.connections.set(id, {
      id,
      user: login.user,
      database: login.database,
      settings: initialSettings(flavourOf(context, kind, server)),
      isDriver,
    });
  server.pending.push({ id, isHeld: hold, script });
  serve(context, kind, server);
}

/** Rolls back what a connection has not committed. */
export function disconnect(context: ProgramContext, kind: DatabaseImage, server: SqlServer, id: number): void {
  server.connections.delete(id);
  server.pending = server.pending.filter((request) => request.id !== id);
  serve(context, kind, server);
}

/** Answers the pending requests until each of them has to wait. */
export function serve(context: ProgramContext, kind: DatabaseImage, server: SqlServer): void {
  if (server.pending.length > 0) context.files.stat(server.file);
  for (let i = 0; i < server.pending.length && context.now >= server.busyUntil; i++) {
    const request = server.pending[i]!;
    if (!request.answer) {
      const { script } = request;
      const { length } = script.outcomes;
      const { answer, steps } = execute(context, kind, server, server.connections.get(request.id)!, script);
      if (microsFor(steps) > 0) {
        server.busyUntil = context.now + microsFor(steps);
        context.schedule(microsFor(steps), SERVE);
      }
      const wakesAt = (script.pause?.until ?? Number.POSITIVE_INFINITY) - SIMULATION_EPOCH_MS * 1000;
      if (wakesAt !== request.wakesAt && Number.isFinite(wakesAt)) context.schedule(wakesAt - context.now, SERVE);
      Object.assign(request, { answer, wakesAt });
      // The statements before its pause may have ended a transaction too.
      if (!answer && script.outcomes.length > length) i = -1;
    }
    if (!request.answer || context.now < server.busyUntil) continue;
    respond(context, request.id, request.answer);
    server.pending.splice(i, 1);
    if (!request.isHeld) server.connections.delete(request.id);
    // It may have ended a transaction for which an earlier request waits.
    i = -1;
  }
}

export function flavourOf(
  context: ProgramContext,
  kind: DatabaseImage,
  { settings, port }: Pick<SqlServer, 'settings' | 'port'>,
): Flavour {
  return {
    dialect: kind.name,
    isMariaDb: kind.name === 'mysql' && isMariaDb(context),
    settings: { version: kind.version(context), hostname: context.hostname, ...settings, port: String(port) },
  };
}

/** Runs a script as far as it can. It has no answer while it sleeps, or waits for a lock. */
export function execute(
  context: ProgramContext,
  kind: DatabaseImage,
  server: SqlServer,
  connection: Connection,
  script: Script,
) {
  const { data, file, initFiles, connections } = server;
  if (script.text === '') {
    const answer: SqlAnswer = {
      ok: true,
      tag: '',
      columns: [],
      rows: [],
      ...(script.notes.length > 0 && { notes: script.notes }),
    };
    return { answer, steps: 0 };
  }
  const session: Session = {
    ...flavourOf(context, kind, server),
    flags: server.settings,
    server: context.containerId,
    data,
    connection,
    connections,
    script,
    now: SIMULATION_EPOCH_MS * 1000 + context.now,
    uptime: Math.floor((context.now - server.startedAt) / seconds(1)),
    random: () => context.random('sql').float(),
    isInit: initFiles !== null,
    isLenient: context.earlier.includes('standInCode'),
    skipsGaps: context.earlier.includes('lenientDefaults'),
    calls: [],
    steps: 0,
    sleep: 0,
  };
  const answer = sqlEngine().runSql(session);
  if (session.hasWritten) writeServerData(context, file, data);
  return { answer, steps: session.steps };
}

/** PostgreSQL tells its drivers why their connections end. */
export function announceShutdown(context: ProgramContext, { connections, pending }: SqlServer): void {
  const notice = JSON.stringify(fatal('57P01', 'terminating connection due to administrator command'));
  for (const { id, isDriver } of connections.values())
    if (isDriver && pending.some((request) => request.id === id)) context.sockets.respond(id, textResponse(notice));
    else if (isDriver) context.sockets.push(id, notice);
}
