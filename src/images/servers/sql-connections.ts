/**
 * The connections of a SQL server, and their requests, which may wait for a lock or take time.
 * A program's socket carries the real protocol (`sql/wire`). `psql`, `mysql` and the imitated images send text instead: a
 * line `startup user=U database=D password=P` followed by SQL. They get JSON (`SqlAnswer`).
 */
import { milliseconds, seconds } from '../../engine/kernel/time.ts';
import { type IncomingRequest, textResponse } from '../../engine/runtime/sockets.ts';
import type { SqlAnswer } from '../../lib/clients/psql.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Connection, Script } from '../sql/data.ts';
import { microsFor } from '../sql/session.ts';
import { millisecondsOf, settingOf } from '../sql/settings.ts';
import { type Backend, type Failure, fatal } from '../sql/wire/backend.ts';
import { sqlWire } from '../sql/wire.on-demand.ts';
import { admit, isTrusted, logIn } from './sql-logins.ts';
import { EPOCH, execute, flavourOf, type Serving } from './sql-server.ts';

/** The timer that goes on with the pending requests, and closes idle connections. */
export const SERVE = 'serve';

const protocolOf = ({ kind }: Serving) => sqlWire().PROTOCOLS[kind.name];

function log({ context }: Serving, { severity, message, mysql }: Failure): void {
  context.log('stderr', `${severity}:  ${message || mysql}`);
}

/** Handles the opening of a stream. */
export function accept(serving: Serving, { connection: id, peer }: IncomingRequest): void {
  const { address } = peer;
  serving.server.streams.set(id, { address, wire: protocolOf(serving).open(backendOf(serving, id, address)) });
  proceed(serving, id);
}

export function receive(serving: Serving, incoming: IncomingRequest): void {
  const { context, server } = serving;
  const { connection: id, request } = incoming;
  if (request.bytes === undefined) return receiveText(serving, incoming);
  const stream = server.streams.get(id);
  if (!stream) return context.sockets.hangUp(id, 'server');
  // Touches the file first, so that on a lost NFS mount the query waits before it has changed anything.
  context.files.stat(server.file);
  stream.wire.input += request.bytes;
  wake(serving, id);
  answerPending(serving);
}

function receiveText(serving: Serving, { connection: id, request, peer, hold }: IncomingRequest): void {
  const { context, server } = serving;
  // Simplified: MySQL really sends its greeting first, which other clients reject with another error.
  if (request.protocol === 'http') return context.sockets.respond(id, textResponse(''));
  const [, line = '', text = ''] = /^([^\n]*)\n?(.*)$/s.exec(request.body)!;
  const [, user, database = '', password = ''] = /^startup user=(\S*) database=(\S*) password=(.*)$/s.exec(line) ?? [];
  if (user === undefined) return respond(serving, id, fatal('08P01', 'invalid length of startup packet'));
  context.files.stat(server.file);
  const script: Script = { text, outcomes: [], notes: [] };
  // A query without text is a readiness check, which a real server does not log.
  const isCheck = text === '';
  const refusal =
    admit(serving, id, peer.address) ??
    logIn(serving, id, peer.address, { user, database, password }, script.notes, isCheck && password === '');
  if (refusal) {
    server.connections.delete(id);
    // `mysql` names its own host in that error.
    return respond(serving, id, refusal.code === '28P01' ? { ...refusal, mysql: undefined } : refusal, !isCheck);
  }
  enqueue(serving, id, hold, script);
  answerPending(serving);
}

function respond(serving: Serving, id: number, answer: SqlAnswer, isLogged = true): void {
  if (!answer.ok && isLogged) log(serving, answer);
  serving.context.sockets.respond(id, textResponse(JSON.stringify(answer)));
}

function enqueue({ server }: Serving, id: number, isHeld: boolean, script: Script): void {
  server.connections.get(id)!.idleUntil = undefined;
  server.pending.push({ id, isHeld, script });
}

function backendOf(serving: Serving, id: number, address: string): Backend {
  const { context, kind, server } = serving;
  return {
    ...flavourOf(context, kind, server),
    id,
    get connection() {
      return server.connections.get(id);
    },
    isTrusted: isTrusted(serving, address),
    admit: () => admit(serving, id, address),
    logIn: (login) => logIn(serving, id, address, login, []),
    reset() {
      const { user, database, defaults } = server.connections.get(id)!;
      server.connections.set(id, { id, user, database, settings: defaults, defaults });
    },
    cancel: (other) => cancel(serving, other),
    random: (length) => Array.from({ length }, () => context.random('sql.logins').int(36).toString(36)).join(''),
  };
}

/** Goes on with a stream, unless its script is running. */
function wake(serving: Serving, id: number): void {
  const { streams, pending } = serving.server;
  if (streams.has(id) && !pending.some((one) => one.id === id)) proceed(serving, id);
}

/** Lets a stream's protocol take an answer and read on. Its output goes out once it has no script left to run. */
function proceed(serving: Serving, id: number, answer?: SqlAnswer): void {
  const { wire, address } = serving.server.streams.get(id)!;
  const backend = backendOf(serving, id, address);
  if (answer && !answer.ok) log(serving, answer);
  if (answer) protocolOf(serving).answer(wire, backend, answer);
  const script = protocolOf(serving).read(wire, backend);
  if (script) return enqueue(serving, id, true, script);
  if (wire.end) return close(serving, id);
  serving.context.sockets.write(id, wire.output, wire.summary);
  Object.assign(wire, { output: '', summary: '' });
  becomeIdle(serving, id);
}

/** Ends a connection from the server's side. Only a stream can tell its client why. */
function close(serving: Serving, id: number, reason?: Failure): void {
  const { context, server } = serving;
  const wire = server.streams.get(id)?.wire;
  if (wire && reason) protocolOf(serving).refuse(wire, reason);
  if (typeof wire?.end === 'object') log(serving, wire.end);
  // A client's goodbye is answered too, with no bytes. It would otherwise count as a failed request.
  if (wire?.end) context.sockets.write(id, wire.output, wire.summary);
  context.sockets.hangUp(id, 'server');
  forget(serving, id);
}

/** Rolls back what a connection has not committed. */
function forget({ server }: Serving, id: number): void {
  server.connections.delete(id);
  server.streams.delete(id);
  server.pending = server.pending.filter((request) => request.id !== id);
}

export function disconnect(serving: Serving, id: number): void {
  if (serving.server.pending.length > 0) serving.context.files.stat(serving.server.file);
  forget(serving, id);
  answerPending(serving);
}

function cancel({ server }: Serving, id: number): void {
  const request = server.pending.find((one) => one.id === id);
  if (request) request.script.isCancelled = true;
}

const TERMINATED = fatal('57P01', 'terminating connection due to administrator command');

/** PostgreSQL tells its clients why their connections end. MySQL just closes them. */
const terminate = (serving: Serving, id: number): void =>
  close(serving, id, serving.kind.name === 'postgres' ? TERMINATED : undefined);

export function shutDown(serving: Serving): void {
  for (const id of [...serving.server.streams.keys()]) terminate(serving, id);
}

/** Handles the timer. */
export function serve(serving: Serving): void {
  const { context, server } = serving;
  if (server.pending.length > 0) context.files.stat(server.file);
  if (context.now >= (server.sweepsAt ?? Number.POSITIVE_INFINITY)) sweep(serving);
  answerPending(serving);
}

/** Answers the pending requests until each of them has to wait. The caller has touched the data file. */
function answerPending(serving: Serving): void {
  const { context, server } = serving;
  for (let i = 0; i < server.pending.length && context.now >= server.busyUntil; i++) {
    const request = server.pending[i]!;
    const { id, isHeld, script } = request;
    const { length } = script.outcomes;
    const hasSignalled = !request.answer && run(serving, request);
    const { answer } = request;
    if (answer && context.now >= server.busyUntil && server.pending.includes(request)) {
      server.pending.splice(server.pending.indexOf(request), 1);
      if (server.streams.has(id)) proceed(serving, id, answer);
      else {
        respond(serving, id, answer);
        (isHeld ? becomeIdle : forget)(serving, id);
      }
    }
    // It may have ended a transaction for which an earlier request waits.
    if (answer || hasSignalled || script.outcomes.length > length) i = -1;
  }
}

/** Runs a request as far as it can. Returns true if it has ended a statement or a connection. */
function run(serving: Serving, request: Serving['server']['pending'][number]): boolean {
  const { context, server } = serving;
  const { id, script } = request;
  const { answer, steps, signals } = execute(serving, server.connections.get(id)!, script);
  if (microsFor(steps) > 0) {
    server.busyUntil = context.now + microsFor(steps);
    context.schedule(microsFor(steps), SERVE);
  }
  const wakesAt = (script.pause?.until ?? Number.POSITIVE_INFINITY) - EPOCH;
  if (wakesAt !== request.wakesAt && Number.isFinite(wakesAt)) context.schedule(wakesAt - context.now, SERVE);
  Object.assign(request, { answer, wakesAt });
  for (const signal of signals) ({ cancel, terminate, notify: wake })[signal.kind](serving, signal.id);
  return signals.length > 0 && !script.pause?.blocked;
}

/** The time for a login: `authentication_timeout` and `connect_timeout`. */
const LOGIN_TIME = { postgres: seconds(60), mysql: seconds(10) };

const INACTIVE =
  'The client was disconnected by the server because of inactivity. See wait_timeout and interactive_timeout for configuring this behavior.';

/** Returns how long a connection may be idle, which is 0 without a limit, and what it is told then. */
function patienceFor({ context, kind, server }: Serving, connection: Connection): [Micros, Failure?] {
  if (connection.user === '') return [LOGIN_TIME[kind.name]];
  const session = { ...flavourOf(context, kind, server), connection };
  if (kind.name === 'mysql') {
    const time = seconds(Number(settingOf(session, 'wait_timeout')));
    return session.isMariaDb ? [time] : [time, fatal('HY000', INACTIVE, `4031 (HY000): ${INACTIVE}`)];
  }
  const [name, code, state] = connection.transaction
    ? ['idle_in_transaction_session_timeout', '25P03', 'idle-in-transaction']
    : ['idle_session_timeout', '57P05', 'idle-session'];
  const time = milliseconds(millisecondsOf(settingOf(session, name)!));
  return [time, fatal(code, `terminating connection due to ${state} timeout`)];
}

function becomeIdle(serving: Serving, id: number): void {
  const connection = serving.server.connections.get(id);
  if (!connection) return;
  const [time] = patienceFor(serving, connection);
  connection.idleUntil = time > 0 ? serving.context.now + time : undefined;
  sweepAt(serving, connection.idleUntil);
}

/** One timer serves all connections, so that a query sets none. */
function sweepAt({ context, server }: Serving, time: Micros | undefined): void {
  if (time === undefined || time >= (server.sweepsAt ?? Number.POSITIVE_INFINITY)) return;
  server.sweepsAt = time;
  context.schedule(time - context.now, SERVE);
}

function sweep(serving: Serving): void {
  const { context, server } = serving;
  const times: Micros[] = [];
  for (const connection of [...server.connections.values()]) {
    const { id, idleUntil } = connection;
    if (idleUntil !== undefined && idleUntil <= context.now) close(serving, id, patienceFor(serving, connection)[1]);
    else if (idleUntil !== undefined) times.push(idleUntil);
  }
  server.sweepsAt = undefined;
  sweepAt(serving, Math.min(...times));
}
