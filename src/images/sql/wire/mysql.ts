/** MySQL's protocol: queries, and prepared statements. Source: its source documentation, "Command Phase". */
import { type Bytes, textOf } from '../../../lib/bytes.ts';
import type { Script } from '../data.ts';
import { type Backend, type Failure, fatal, type Protocol, type Success, scriptOf, type Wire } from './backend.ts';
import { Malformed, Reader } from './fields.ts';
import { CAPABILITIES, greeting, logIn } from './mysql-login.ts';
import {
  binaryRow,
  columnDefinition,
  eofPacket,
  errorPacket,
  int,
  okPacket,
  packed,
  textRow,
} from './mysql-packets.ts';
import { bound, type Prepared, prepare } from './mysql-parameters.ts';
import { countIn, gap, worded } from './outcomes.ts';

interface State extends Wire {
  /** The number of the next packet. Each command starts anew. */
  sequence: number;
  /** Present once the server has greeted. */
  scramble?: Bytes;
  /** The client's, once it has logged in. */
  capabilities?: number;
  readonly statements: Map<number, Prepared>;
  lastStatement: number;
  /** The running script is a prepared statement's. */
  isBinary?: boolean;
}

const LONGEST_PACKET = 0xff_ffff;
const [IN_TRANSACTION, AUTOCOMMIT, MORE_RESULTS] = [1, 2, 8];

const error = (mysql: string): Failure => ({ ok: false, severity: 'ERROR', message: '', mysql });

/** A packet of the greatest length says that another follows. */
function send(wire: State, payload: Bytes): null {
  for (let at = 0; at <= payload.length; at += LONGEST_PACKET) {
    const part = payload.slice(at, at + LONGEST_PACKET);
    wire.output += int(part.length, 3) + int(wire.sequence++, 1) + part;
  }
  return null;
}

function fail(wire: State, failure: Failure): void {
  send(wire, errorPacket(failure, wire.scramble !== undefined));
  wire.summary = `ERROR ${failure.mysql ?? failure.message}`;
  if (failure.severity === 'FATAL') wire.end = failure;
}

const statusOf = ({ connection }: Backend): number =>
  (connection?.transaction ? IN_TRANSACTION : 0) | (connection?.settings.autocommit === '0' ? 0 : AUTOCOMMIT);

function succeed(wire: State, backend: Backend): null {
  wire.summary = 'OK';
  return send(wire, okPacket(statusOf(backend)));
}

export const mysql: Protocol<State> = {
  open(backend) {
    const wire: State = { input: '', output: '', summary: '', sequence: 0, statements: new Map(), lastStatement: 0 };
    const refusal = backend.admit();
    if (refusal) fail(wire, refusal);
    else {
      Object.assign(wire, { scramble: backend.random(20), summary: 'greeting' });
      send(wire, greeting(backend, wire.scramble!, statusOf(backend)));
    }
    return wire;
  },

  refuse: fail,

  read(wire, backend) {
    while (!wire.end && wire.input.length >= 4) {
      const head = new Reader(wire.input.slice(0, 4), 'little');
      const [length, sequence] = [head.unsigned(3), head.unsigned(1)];
      const isInOrder = sequence === (wire.capabilities === undefined ? 1 : 0);
      if (isInOrder && wire.input.length < 4 + length) break;
      const payload = wire.input.slice(4, 4 + length);
      Object.assign(wire, { input: wire.input.slice(4 + length), sequence: sequence + 1 });
      const next = isInOrder
        ? handle(wire, backend, payload)
        : fatal('08P01', 'Got packets out of order', '1156 (08S01): Got packets out of order');
      if (next && 'text' in next) return next;
      if (next) fail(wire, next);
    }
    return null;
  },

  answer(wire, backend, answer) {
    for (const outcome of [...(answer.earlier ?? []), answer])
      if (outcome.ok) sendResult(wire, backend, outcome, statusOf(backend) | (outcome === answer ? 0 : MORE_RESULTS));
      else fail(wire, worded(outcome));
  },
};

function sendResult(wire: State, { connection }: Backend, result: Success, status: number): void {
  const { columns, fields, rows, tag, changed, insertId } = result;
  wire.summary = tag || 'OK';
  if (columns.length === 0) {
    const count = countIn(result);
    const affected = wire.capabilities! & CAPABILITIES.foundRows ? count : (changed ?? count);
    const info = changed === undefined ? '' : `Rows matched: ${count}  Changed: ${changed}  Warnings: 0`;
    return void send(wire, okPacket(status, affected, insertId, info));
  }
  send(wire, packed(columns.length));
  for (const [i, name] of columns.entries()) send(wire, columnDefinition(connection!.database, name, fields?.[i]));
  send(wire, eofPacket(status));
  for (const row of rows) send(wire, wire.isBinary ? binaryRow(row, fields) : textRow(row));
  send(wire, eofPacket(status));
}

const COMMANDS = { quit: 1, use: 2, query: 3, ping: 14, prepare: 22, execute: 23, close: 25, rewind: 26, reset: 31 };

function handle(wire: State, backend: Backend, payload: Bytes): Script | Failure | null {
  if (payload.length === LONGEST_PACKET) return gap('a statement of this size', 'FATAL');
  const body = new Reader(payload, 'little');
  try {
    if (wire.capabilities !== undefined) return obey(wire, backend, body.unsigned(1), body);
    const capabilities = body.unsigned(4);
    const refusal = logIn(backend, wire.scramble!, capabilities, body);
    if (refusal) return refusal;
    Object.assign(wire, { capabilities, summary: 'logged in' });
    return send(wire, okPacket(statusOf(backend)));
  } catch (thrown) {
    if (!(thrown instanceof Malformed)) throw thrown;
    if (wire.capabilities === undefined) return fatal('08P01', 'Bad handshake', '1043 (08S01): Bad handshake');
    return error(
      payload.charCodeAt(0) === COMMANDS.execute
        ? '1210 (HY000): Incorrect arguments to mysqld_stmt_execute'
        : '1835 (HY000): Malformed communication packet.',
    );
  }
}

function obey(wire: State, backend: Backend, command: number, body: Reader): Script | Failure | null {
  wire.isBinary = command === COMMANDS.execute;
  switch (command) {
    case COMMANDS.quit:
      wire.end = true;
      return null;
    case COMMANDS.use:
      return scriptOf(`USE \`${textOf(body.bytes()).replaceAll('`', '``')}\``);
    case COMMANDS.query: {
      const text = textOf(body.bytes());
      if (text.trim() === '') return error('1065 (42000): Query was empty');
      return scriptOf(text, { allowsSeveral: (wire.capabilities! & CAPABILITIES.multiStatements) !== 0 });
    }
    case COMMANDS.prepare:
      return sendPrepared(wire, backend, prepare(textOf(body.bytes())));
    case COMMANDS.execute:
      return execute(wire, body);
    case COMMANDS.close:
      wire.statements.delete(body.unsigned(4));
      return null;
    case COMMANDS.reset:
      backend.reset();
      wire.statements.clear();
      return succeed(wire, backend);
    case COMMANDS.ping:
    case COMMANDS.rewind:
      return succeed(wire, backend);
    default:
      return gap(command === 17 ? 'changing the user of a connection' : `the command ${command} of MySQL's protocol`);
  }
}

/** It announces no columns, as the real server does for a statement whose result it cannot foresee. */
function sendPrepared(wire: State, backend: Backend, statement: Prepared): Failure | null {
  const count = statement.parts.length - 1;
  if (count > 0xffff) return error('1390 (HY000): Prepared statement contains too many placeholders');
  wire.statements.set(++wire.lastStatement, statement);
  wire.summary = `statement ${wire.lastStatement}`;
  send(wire, `\0${int(wire.lastStatement, 4)}${int(0, 2)}${int(count, 2)}${int(0, 3)}`);
  for (let i = 0; i < count; i++) send(wire, columnDefinition('', '?'));
  return count > 0 ? send(wire, eofPacket(statusOf(backend))) : null;
}

function execute(wire: State, body: Reader): Script | Failure {
  const [id, cursor] = [body.unsigned(4), body.unsigned(1), body.bytes(4)];
  const statement = wire.statements.get(id);
  if (!statement) return error(`1243 (HY000): Unknown prepared statement handler (${id}) given to mysqld_stmt_execute`);
  if (cursor !== 0) return gap('a cursor');
  const text = bound(statement, body);
  return text === null ? gap('binary data in SQL') : scriptOf(text);
}
