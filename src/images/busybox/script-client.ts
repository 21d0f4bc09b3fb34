/**
 * Runs a network client of `lib/clients`, such as `curl`, as the current command of a container's shell script. The
 * client is a state machine whose state lives in `ScriptState.client`. This file connects it to the container's
 * sockets, files and timers, and resumes the script when it exits.
 */

import { milliseconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { clientNamed } from '../../lib/clients/catalogue.ts';
import type { Client, ClientIo } from '../../lib/clients/client.ts';
import { parseUrl } from '../../lib/clients/http.ts';
import { IPV6_NOTE } from '../../protocol/check-mismatch.ts';
import { unlocatedPackages } from '../catalogue/apt-failures.ts';
import { hasUsedPackages, mayBeAdded, recordPackages } from '../catalogue/image-tools.ts';
import { knownBaseOf } from '../catalogue/known-base.ts';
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
  const running = state.client;
  const isLenient = context.earlier.includes('lenientUrls') && /^(curl|wget|ab)$/.test(client.name);
  const words = isLenient ? args.map(withSchemeAsHost) : args;
  running.state = client.start(clientIo(context, state, running, stdin), words);
}

/** For the earlier rule `lenientUrls`: turns `http://web:$PORT` into the path `//web:$PORT` of the host `http`. */
const withSchemeAsHost = (word: string): string =>
  /^[a-z][a-z0-9+.-]*:\/\//i.test(word) && !parseUrl(word) ? word.replace(':', '') : word;

/** Calls the running client, and resumes the script if the client has exited. */
export function notifyClient(
  context: ProgramContext,
  state: ScriptState,
  act: (client: Client, io: ClientIo, clientState: unknown) => void,
): void {
  const running = state.client;
  if (!running || running.done) return;
  const client = clientNamed(running.name);
  if (client) act(client, clientIo(childContext(context, state), state, running, ''), running.state);
}

function aptListsOf(context: ProgramContext): ClientIo['aptLists'] {
  const { image, earlier } = context;
  if (!image || earlier.includes('standInCode')) return undefined;
  return {
    fetched: () => recordPackages(context, []),
    unlocated: (packages) => (hasUsedPackages(context) ? [] : unlocatedPackages(image, packages)),
  };
}

/** GNU's wget, which a package brings, also tries the other addresses of a name. */
const hasAlpineWget = (context: ProgramContext): boolean =>
  context.image !== null && knownBaseOf(context.image) === 'alpine' && !mayBeAdded(context, 'wget');

function clientIo(
  context: ProgramContext,
  state: ScriptState,
  running: NonNullable<ScriptState['client']>,
  stdin: string,
): ClientIo {
  const { interfaces, nameserver, listening = [] } = context.network;
  return {
    flavour: 'busybox',
    nowMs: context.now / 1000,
    user: context.config.user,
    briefConnections: context.earlier.includes('briefConnections'),
    ipv6Note: running.name === 'wget' && hasAlpineWget(context) ? IPV6_NOTE : undefined,
    facts: { interfaces, nameserver, listening },
    stdin,
    isTerminal: false,
    isTyped: context.tty,
    env: Object.fromEntries(
      context.config.env.map((entry) => [entry.split('=')[0]!, entry.slice(entry.indexOf('=') + 1)]),
    ),
    write: (stream, text) => write(context, state, stream, text),
    report: (fact) => context.write('stdout', '', fact),
    ...(running.readsLines && {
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
      running.connections[token] = context.sockets.connect(token, target, call.request, options);
    },
    send: (token, request) => {
      const connection = running.connections[token];
      if (connection !== undefined) context.sockets.send(connection, token, request);
    },
    close: (token) => {
      const connection = running.connections[token];
      delete running.connections[token];
      if (connection !== undefined) context.sockets.hangUp(connection);
    },
    installed: (packages) => recordPackages(context, packages),
    aptLists: aptListsOf(context),
    lookUp: (token, name, dnsOnly) => context.sockets.resolve(token, name, dnsOnly),
    wait: (ms, token) => context.schedule(milliseconds(ms), `${CLIENT}${token}`),
    exit: (code) => {
      if (running.done) return;
      running.done = true;
      state.status = code;
      // The script resumes in a separate event, because a client may exit in its first step.
      wakeAfter(context, state, 1);
    },
  };
}
