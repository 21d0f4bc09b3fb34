/** The start of a connection to PostgreSQL, up to its first `ReadyForQuery`. Source: its manual, "Message Flow". */
import type { Bytes } from '../../../lib/bytes.ts';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import { knownSettings } from '../settings.ts';
import { type Backend, type Failure, fatal, type Login, type Wire } from './backend.ts';
import type { Reader } from './fields.ts';
import { terminated } from './fields.ts';
import { gap } from './outcomes.ts';
import { authentication, int32, message, readyForQuery } from './postgres-messages.ts';
import { challengeOf, confirmationOf } from './scram.ts';

export interface LoggingIn extends Wire {
  /** Those of the startup message. */
  parameters?: [name: string, value: string][];
  /** SCRAM's messages so far. */
  signed?: Bytes;
  isLoggedIn?: boolean;
}

const [VERSION_3, CANCEL, SSL, GSS] = [196_608, 80_877_102, 80_877_103, 80_877_104];
const [OK, SASL, SASL_CONTINUE, SASL_FINAL] = [0, 10, 11, 12];

/** Simplified: the key that cancels a connection's query is no secret. */
const KEY = 1;

export function startUp(wire: LoggingIn, backend: Backend, body: Reader): Failure | null {
  const code = body.unsigned(4);
  if (code === SSL || code === GSS) {
    // The image has no certificate.
    wire.output += 'N';
    wire.summary = 'no encryption';
    return null;
  }
  if (code === CANCEL) {
    backend.cancel(body.unsigned(4));
    wire.end = true;
    return null;
  }
  if (code >> 16 !== 3)
    return fatal('0A000', `unsupported frontend protocol ${code >>> 16}.${code & 0xffff}: server supports 3.0 to 3.0`);
  if (code !== VERSION_3) return gap(`version 3.${code & 0xffff} of PostgreSQL's protocol`, 'FATAL');
  wire.parameters = [];
  for (let name = body.text(); name !== ''; name = body.text()) wire.parameters.push([name, body.text()]);
  if (!Object.fromEntries(wire.parameters).user)
    return fatal('28000', 'no PostgreSQL user name specified in startup packet');
  const refusal = backend.admit();
  if (refusal) return refusal;
  if (backend.isTrusted) return logIn(wire, backend, '');
  wire.output += authentication(SASL, 'SCRAM-SHA-256\0\0');
  wire.summary = 'password required';
  return null;
}

/** Takes either of the client's two messages of SCRAM. */
export function authenticate(wire: LoggingIn, backend: Backend, body: Reader): Failure | null {
  const { signed } = wire;
  if (signed === undefined) {
    body.text();
    const first = challengeOf(body.bytes(body.unsigned(4)), backend.random(24));
    Object.assign(wire, { signed: first.signed, summary: 'challenge' });
    wire.output += authentication(SASL_CONTINUE, first.challenge);
    return null;
  }
  const last = body.bytes();
  let confirmation: Bytes | null = null;
  const isGiven = (password: string): boolean => (confirmation = confirmationOf(signed, last, password)) !== null;
  return logIn(wire, backend, isGiven, () => authentication(SASL_FINAL, confirmation!));
}

function logIn(wire: LoggingIn, backend: Backend, password: Login['password'], confirm = () => ''): Failure | null {
  const { user = '', database, options = '', ...others } = Object.fromEntries(wire.parameters!);
  const flags = [...options.matchAll(/(?:-c *|--)([\w.-]+)=((?:\\.|\S)*)/g)].map(
    ([, name, value]) => [name!.replaceAll('-', '_'), value!.replace(/\\(.)/g, '$1')] as const,
  );
  const refusal =
    backend.logIn({ user, database: database || user, password }) ??
    configure(backend, [...flags, ...Object.entries(others)]);
  if (refusal) return refusal;
  const { settings } = backend.connection!;
  const reported = {
    application_name: settings.application_name!,
    client_encoding: 'UTF8',
    DateStyle: settings.datestyle!,
    integer_datetimes: 'on',
    IntervalStyle: settings.intervalstyle!,
    server_encoding: 'UTF8',
    server_version: backend.settings.version!.replace(/^\d+$/, '$&.0'),
    session_authorization: user,
    standard_conforming_strings: 'on',
    TimeZone: settings.timezone!,
  };
  wire.output += confirm() + authentication(OK);
  for (const pair of Object.entries(reported)) wire.output += message('S', pair.map(terminated).join(''));
  wire.output += message('K', int32(backend.id) + int32(KEY)) + readyForQuery(backend.connection!);
  Object.assign(wire, { isLoggedIn: true, parameters: undefined, signed: undefined, summary: 'logged in' });
  return null;
}

function configure(backend: Backend, given: readonly (readonly [string, string])[]): Failure | null {
  const connection = backend.connection!;
  for (const [spelling, text] of given) {
    const name = spelling.toLowerCase();
    const setting = ownValue(knownSettings(backend), name);
    const value = setting?.isGlobal ? undefined : setting?.read(text);
    if (value === undefined) return gap(`the setting ${name} = ${text}`, 'FATAL');
    if (value === null) return fatal('22023', `invalid value for parameter "${name}": "${text}"`);
    connection.settings = { ...connection.settings, [name]: value };
  }
  connection.defaults = connection.settings;
  return null;
}
