/** Runs a network client of `lib/clients` as a script's current command. */

import { milliseconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { clientNamed } from '../../lib/clients/catalogue.ts';
import type { Client, ClientIo } from '../../lib/clients/client.ts';
import { recordPackages } from '../catalogue/image-tools.ts';
import { readFile } from './file-commands.ts';
import { startReading } from './script-input.ts';
import { type ScriptState, wakeAfter, write } from './script-state.ts';
import { childContext } from './shell-state.ts';

/** The prefix of the timers that a client sets. */
export const CLIENT = 'client/';

/** Starts the client. With `readsLines`, it may ask for lines of the process's own stdin, as `psql` does. */
export function begin(
  context: ProgramContext,
  state: ScriptState,
  client: Client,
  args: readonly string[],
  stdin: string,
  readsLines = false,
): void {
  state.client = { name: client.name, state: null, connections: {}, done: false, readsLines };
  const own = state.client;
  own.state = client.start(clientIo(context, state, own, stdin), args);
}

/** Calls the running client, and resumes the script if the client has exited. */
export function notifyClient(
  context: ProgramContext,
  state: ScriptState,
  act: (client: Client, io: ClientIo, inner: unknown) => void,
): void {
  const own = state.client;
  if (!own || own.done) return;
  const client = clientNamed(own.name);
  if (client) act(client, clientIo(childContext(context, state), state, own, ''), own.state);
}

function clientIo(
  context: ProgramContext,
  state: ScriptState,
  own: NonNullable<ScriptState['client']>,
  stdin: string,
): ClientIo {
  const { interfaces, nameserver, listening = [] } = context.network;
  return {
    flavour: 'busybox',
    nowMs: context.now / 1000,
    user: context.config.user,
    briefConnections: context.briefConnections,
    facts: { interfaces, nameserver, listening },
    stdin,
    isTerminal: false,
    env: Object.fromEntries(
      context.config.env.map((entry) => [entry.split('=')[0]!, entry.slice(entry.indexOf('=') + 1)]),
    ),
    write: (stream, text) => write(context, state, stream, text),
    report: (fact) => context.write('stdout', '', fact),
    ...(own.readsLines && {
      readLine: (text: string) => {
        if (context.tty) context.write('stdout', text);
        startReading(context, state, 'client');
      },
    }),
    readFile: (path) => readFile(context, path),
    writeFile: (path, text) => context.files.write(path, text, false),
    connect: (token, call) => {
      const { target, timeoutMs, hold = false, firstAddressOnly = false } = call;
      const options = { timeout: milliseconds(timeoutMs), hold, firstAddressOnly };
      own.connections[token] = context.sockets.connect(token, target, call.request, options);
    },
    send: (token, request) => {
      const connection = own.connections[token];
      if (connection !== undefined) context.sockets.send(connection, token, request);
    },
    close: (token) => {
      const connection = own.connections[token];
      delete own.connections[token];
      if (connection !== undefined) context.sockets.hangUp(connection);
    },
    installed: (packages) => recordPackages(context, packages),
    lookUp: (token, name, dnsOnly) => context.sockets.resolve(token, name, dnsOnly),
    wait: (ms, token) => context.schedule(milliseconds(ms), `${CLIENT}${token}`),
    exit: (code) => {
      if (own.done) return;
      own.done = true;
      state.status = code;
      // The script resumes in a separate event, because a client may exit in its first step.
      wakeAfter(context, state, 1);
    },
  };
}
