/**
 * PostgreSQL's protocol, version 3.0: simple queries, and prepared statements with their portals. Source: its manual,
 * "Message Flow".
 * Simplified: a portal's statement is checked and run when it is first described or executed, and commits without
 * waiting for `Sync`.
 */
import { type Bytes, textOf } from '../../../lib/bytes.ts';
import type { SqlAnswer } from '../../../lib/clients/psql.ts';
import type { Script } from '../data.ts';
import { type Backend, type Failure, fatal, type Protocol, type Success, scriptOf } from './backend.ts';
import { Malformed, Reader } from './fields.ts';
import { gap, worded } from './outcomes.ts';
import { authenticate, type LoggingIn, startUp } from './postgres-login.ts';
import {
  commandComplete,
  dataRow,
  errorResponse,
  message,
  noticeResponse,
  notificationResponse,
  readyForQuery,
  rowDescription,
} from './postgres-messages.ts';

interface Portal {
  readonly text: string;
  readonly statement: string;
  readonly values: (string | null)[];
  /** With the rows that have not been sent yet. */
  result?: Success;
}

interface State extends LoggingIn {
  /** The texts of the prepared statements. The unnamed one and the unnamed portal have the empty name. */
  readonly statements: Map<string, string>;
  readonly portals: Map<string, Portal>;
  /** The portal whose script is running. Without one, it is a simple query's. */
  running?: Portal;
  /** After an error, everything up to `Sync` is dropped. */
  isSkipping?: boolean;
}

const [LONGEST_STARTUP, LONGEST_MESSAGE] = [10_000, 2 ** 30];

const error = (code: string, text: string): Failure => ({ ok: false, severity: 'ERROR', code, message: text });

function fail(wire: State, failure: Failure): void {
  wire.output += errorResponse(failure);
  wire.summary = `${failure.severity}: ${failure.message}`;
  if (failure.severity === 'FATAL') wire.end = failure;
}

export const postgres: Protocol<State> = {
  open: () => ({ input: '', output: '', summary: '', statements: new Map(), portals: new Map() }),
  refuse: fail,

  read(wire, backend) {
    // Only the first messages have no type.
    for (let head = 0; !wire.end && wire.input.length >= (head = Number(hasStarted(wire))) + 4;) {
      const length = new Reader(wire.input.slice(head, head + 4), 'big').unsigned(4);
      const isValid = length >= 4 && length <= (wire.isLoggedIn ? LONGEST_MESSAGE : LONGEST_STARTUP);
      if (isValid && wire.input.length < head + length) break;
      const next = isValid
        ? handle(wire, backend, wire.input.slice(0, head), wire.input.slice(head + 4, head + length))
        : fatal('08P01', head ? 'invalid message length' : 'invalid length of startup packet');
      // A portal's message is read again once its script has run.
      if (!wire.running) wire.input = wire.input.slice(head + length);
      if (next && 'text' in next) return next;
      if (next) fail(wire, next);
      wire.isSkipping ||= next !== null;
    }
    sendNotifications(wire, backend);
    return null;
  },

  answer(wire, backend, answer) {
    const { running } = wire;
    for (const note of answer.notes ?? [])
      wire.output += noticeResponse({ severity: 'NOTICE', code: '00000', message: note });
    if (!running) return answerQuery(wire, backend, answer);
    wire.running = undefined;
    if (answer.ok) running.result = answer;
    else fail(wire, worded(answer));
    wire.isSkipping = !answer.ok;
  },
};

const hasStarted = ({ parameters, isLoggedIn }: State): boolean => Boolean(parameters ?? isLoggedIn);

function answerQuery(wire: State, backend: Backend, answer: SqlAnswer): void {
  for (const outcome of [...(answer.earlier ?? []), answer])
    if (outcome.ok) {
      if (outcome.columns.length > 0) wire.output += rowDescription(outcome);
      sendRows(wire, outcome);
    } else fail(wire, worded(outcome));
  becomeReady(wire, backend);
}

function sendRows(wire: State, result: Success): void {
  const { notices = [], rows } = result;
  wire.output += notices.map(noticeResponse).join('') + rows.map(dataRow).join('') + commandComplete(result);
  wire.summary = result.tag;
}

/** They wait until the listener's own transaction has ended. */
function sendNotifications(wire: State, { connection }: Backend): void {
  if (!connection?.notifications || connection.transaction) return;
  wire.output += connection.notifications.map(notificationResponse).join('');
  connection.notifications = undefined;
}

function becomeReady(wire: State, backend: Backend): void {
  const { connection } = backend;
  sendNotifications(wire, backend);
  if (!connection!.transaction) wire.portals.clear();
  wire.isSkipping = false;
  wire.output += readyForQuery(connection!);
}

function handle(wire: State, backend: Backend, type: string, bytes: Bytes): Script | Failure | null {
  const body = new Reader(bytes, 'big');
  try {
    if (type === '') return startUp(wire, backend, body);
    if (type === 'X') wire.end = true;
    else if (!wire.isLoggedIn)
      return type === 'p'
        ? authenticate(wire, backend, body)
        : fatal('08P01', `expected SASL response, got message type ${type.charCodeAt(0)}`);
    else if (type === 'S') becomeReady(wire, backend);
    else if (!Object.hasOwn(MESSAGES, type))
      return type === 'F'
        ? gap("a function call in PostgreSQL's protocol", 'FATAL')
        : fatal('08P01', `invalid frontend message type ${type.charCodeAt(0)}`);
    else if (!wire.isSkipping) return MESSAGES[type]!(wire, body);
    return null;
  } catch (thrown) {
    if (thrown instanceof Malformed) return fatal('08P01', 'invalid message format');
    throw thrown;
  }
}

const listIn = <Item>(body: Reader, read: () => Item): Item[] => Array.from({ length: body.unsigned(2) }, read);

function reply(wire: State, bytes: Bytes): null {
  wire.output += bytes;
  return null;
}

/** Acts on a portal's result, or returns what has to happen first. */
function withResult(wire: State, name: string, act: (result: Success) => void): Script | Failure | null {
  const portal = wire.portals.get(name);
  if (!portal) return error('34000', `portal "${name}" does not exist`);
  if (!portal.result) {
    wire.running = portal;
    return scriptOf(portal.text, { values: portal.values, prepared: portal.statement });
  }
  act(portal.result);
  return null;
}

const ignore = (): null => null;

/** By their types: `Query`, `Parse`, `Bind`, `Describe`, `Execute`, `Close`, `Flush`, and those of `COPY`. */
const MESSAGES: Readonly<Record<string, (wire: State, body: Reader) => Script | Failure | null>> = {
  Q: (_, body) => scriptOf(body.text()),

  P(wire, body) {
    const [name, text] = [body.text(), body.text()];
    if (listIn(body, () => body.unsigned(4)).some(Boolean)) return gap('a parameter whose type the client names');
    if (name !== '' && wire.statements.has(name)) return error('42P05', `prepared statement "${name}" already exists`);
    wire.statements.set(name, text);
    return reply(wire, message('1'));
  },

  B(wire, body) {
    const [portal, statement] = [body.text(), body.text()];
    const isBinary = listIn(body, () => body.unsigned(2)).some(Boolean);
    const values = listIn(body, () => {
      const length = body.unsigned(4) | 0;
      return length < 0 ? null : textOf(body.bytes(length));
    });
    const text = wire.statements.get(statement);
    if (text === undefined) return error('26000', `prepared statement "${statement}" does not exist`);
    if (isBinary || listIn(body, () => body.unsigned(2)).some(Boolean)) return gap('binary data in SQL');
    wire.portals.set(portal, { text, statement, values });
    return reply(wire, message('2'));
  },

  D(wire, body) {
    if (body.bytes(1) === 'S') return gap('describing a prepared statement without its parameters');
    return withResult(wire, body.text(), (result) =>
      reply(wire, result.columns.length > 0 ? rowDescription(result) : message('n')),
    );
  },

  E(wire, body) {
    const [name, most] = [body.text(), body.unsigned(4) | 0];
    return withResult(wire, name, (result) => {
      const rows = result.rows.splice(0, most > 0 ? most : result.rows.length);
      if (most > 0 && rows.length === most) reply(wire, rows.map(dataRow).join('') + message('s'));
      else sendRows(wire, { ...result, rows, tag: result.tag.replace(/(?<=^SELECT )\d+/, String(rows.length)) });
    });
  },

  C(wire, body) {
    (body.bytes(1) === 'S' ? wire.statements : wire.portals).delete(body.text());
    return reply(wire, message('3'));
  },

  H: ignore,
  d: ignore,
  c: ignore,
  f: ignore,
};
