/** A connection to a simulated SQL server. `src/images/servers/sql-connections.ts` is its other end. */
import type { DriverHeader, SqlAnswer, SqlOutcome } from '../../../../lib/clients/psql.ts';
import { Connection } from '../connection.ts';
import { gapError } from '../gaps.ts';
import type { Callback } from './common.ts';

export type Login = Omit<DriverHeader, 'values'>;
export type Failure = Extract<SqlOutcome, { ok: false }>;
export type Success = Extract<SqlOutcome, { ok: true }>;

/** What differs between the packages. */
export interface Driver {
  errorOf(failure: Failure): Error;
  /** The error when the server closes the connection, or speaks another protocol. */
  closedError(): Error;
  /** The connection is gone. Queries that were waiting have got the error already. */
  lost(error: Error, hadQueries: boolean): void;
}

/** After this long, Linux gives up on a connection. */
const CONNECT_TIMEOUT_MS = 130_000;

export class SqlConnection {
  readonly socket: Connection;
  readonly #login: Login;
  readonly #driver: Driver;
  readonly #waiting: Callback<Success[]>[];

  constructor(host: string, port: number, login: Login, driver: Driver, connected: Callback<unknown>) {
    this.#login = login;
    this.#driver = driver;
    this.#waiting = [connected];
    const lose = (error = driver.closedError()): void => this.#lose(error);
    const receive = (body: string, isPushed: boolean): void => {
      const answer: SqlAnswer | undefined = body.startsWith('{"ok":') ? JSON.parse(body) : undefined;
      if (!answer) lose();
      else if (answer.ok && answer.tag === 'stand-in') lose(gapError(`the database at ${host}:${port}`));
      else if (!answer.ok && (isPushed || answer.severity === 'FATAL')) lose(driver.errorOf(answer));
      else if (!answer.ok) this.#waiting.shift()?.(answer.gap ? gapError(answer.gap) : driver.errorOf(answer));
      else this.#waiting.shift()?.(null, [...(answer.earlier ?? []), answer] as Success[]);
    };
    this.socket = new Connection(
      host,
      port,
      this.#message('', []),
      { hold: true, timeoutMs: CONNECT_TIMEOUT_MS },
      {
        answer: ({ body }) => receive(body, false),
        chunk: (body) => receive(body, true),
        error: lose,
        closed: lose,
      },
    );
  }

  #message(text: string, values: DriverHeader['values']): string {
    return `startup user=${encodeURIComponent(this.#login.user)} driver=${JSON.stringify({ ...this.#login, values })}\n${text}`;
  }

  #lose(error: Error): void {
    const hadQueries = this.#waiting.length > 0;
    this.close(error);
    this.#driver.lost(error, hadQueries);
  }

  query(text: string, values: DriverHeader['values'], done: Callback<Success[]>): void {
    this.#waiting.push(done);
    this.socket.send(this.#message(text, values));
  }

  /** The queries that are waiting get the error. */
  close(error: Error): void {
    this.socket.close();
    for (const done of this.#waiting.splice(0)) done(error);
  }
}

/** The number at the end of a tag such as `INSERT 0 3`. */
export function countOf({ tag }: Success): number | null {
  const digits = /\d+$/.exec(tag)?.[0];
  return digits === undefined ? null : Number(digits);
}

/** A container's time zone is UTC. */
export const dateOf = (text: string): Date =>
  new Date(text.length === 10 ? text : `${text.replace(' ', 'T').replace('+00', '')}Z`);
