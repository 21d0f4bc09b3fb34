/** What a wire protocol and its server know of each other. A protocol only turns bytes into scripts, and answers into bytes. */
import type { Bytes } from '../../../lib/bytes.ts';
import type { SqlAnswer, SqlOutcome } from '../../../lib/clients/psql.ts';
import type { Connection, Script } from '../data.ts';
import type { Flavour } from '../settings.ts';

export type Failure = Extract<SqlOutcome, { ok: false }>;
export type Success = Extract<SqlOutcome, { ok: true }>;

export interface Login {
  readonly user: string;
  readonly database: string;
  /** The password, or a test for it if the client has sent only a hash. */
  readonly password: string | ((candidate: string) => boolean);
}

/** The server, as one connection sees it. */
export interface Backend extends Flavour {
  readonly id: number;
  /** Present once it has been admitted. */
  readonly connection: Connection | undefined;
  /** True if it needs no password. */
  readonly isTrusted: boolean;
  /** Gives it one of the server's connections, if one is free. */
  admit(): Failure | null;
  logIn(login: Login): Failure | null;
  /** Returns it to the state that it had after its login. */
  reset(): void;
  /** Ends the statement that another connection runs. */
  cancel(id: number): void;
  /** Returns that many letters and digits. */
  random(length: number): string;
}

/** The state of one connection, which is plain data. */
export interface Wire {
  /** What has arrived and has not been read. */
  input: Bytes;
  /** What is to be sent, and how it is shown. */
  output: Bytes;
  summary: string;
  /** The server closes the connection after the output, and logs this if it is an error. */
  end?: Failure | true;
}

export interface Protocol<State extends Wire = Wire> {
  open(backend: Backend): State;
  /** Reads and answers messages. It stops at one whose script has to run first. */
  read(wire: State, backend: Backend): Script | null;
  /** Takes the answer to that script. */
  answer(wire: State, backend: Backend, answer: SqlAnswer): void;
  /** Ends the connection with an error. */
  refuse(wire: State, failure: Failure): void;
}

export const scriptOf = (text: string, more?: Partial<Script>): Script => ({
  text,
  values: [],
  outcomes: [],
  notes: [],
  ...more,
});

export const fatal = (code: string, message: string, mysql?: string): Failure => ({
  ok: false,
  severity: 'FATAL',
  message,
  mysql,
  code,
});
