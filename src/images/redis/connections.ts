/** Reads the commands of Redis's clients, and answers them. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type IncomingRequest, textResponse } from '../../engine/runtime/sockets.ts';
import type { Bytes } from '../../lib/bytes.ts';
import { memoized } from '../../lib/memoized.ts';
import { clientOf, protocolOf, type RedisState, writeReplies } from './clients.ts';
import { runCommand } from './commands.ts';
import { unblocked } from './lists.ts';
import { commandAt, encoded } from './resp.ts';
import { wordsOf } from './settings.ts';

const parseQuery = memoized((body) => {
  const [, login, line = ''] = /^(AUTH [^\n]*\n(?=.))?(.*)$/s.exec(body) ?? [];
  return { login: login === undefined ? undefined : wordsOf(login), words: wordsOf(line) };
});

/**
 * Answers a client without a stream, such as `redis-cli`. Its request is one inline command, which may follow a line
 * `AUTH PASSWORD`. A `swarmscope:` note is a line before the reply. A command that is not simulated gets only the note.
 */
export function receiveText(context: ProgramContext, state: RedisState, incoming: IncomingRequest): void {
  const { connection, request, hold } = incoming;
  const { login, words } = parseQuery(request.body);
  const call = { context, state, connection, isHeld: hold };
  const admission = login && runCommand(call, login);
  const answer = admission?.startsWith('-') ? admission : runCommand(call, words);
  if (answer !== undefined) context.sockets.respond(connection, textResponse(answer));
  if (!hold) state.clients.delete(connection);
  serveBlocked(context, state);
}

export function receiveBytes(context: ProgramContext, state: RedisState, connection: number, bytes: Bytes): void {
  (clientOf({ state, connection }).stream ??= { protocol: 2, unread: '', output: null }).unread += bytes;
  if (!state.blocked.some((one) => one.connection === connection)) serveStream(context, state, connection, '');
}

/** Runs a stream's complete commands until one blocks, and writes their replies after `first`. */
function serveStream(context: ProgramContext, state: RedisState, connection: number, first: string): void {
  const client = clientOf({ state, connection });
  const stream = client.stream!;
  const woken: ReturnType<typeof unblocked> = [];
  let ending: 'blocked' | 'closed' | undefined;
  let at = 0;
  stream.output = first;
  for (let next = commandAt(stream.unread, at); next && !ending; next = commandAt(stream.unread, at)) {
    if ('problem' in next) {
      stream.output += `-ERR Protocol error: ${next.problem}\r\n`;
      ending = 'closed';
      break;
    }
    at = next.end;
    if (next.words.length === 0) continue;
    const reply = runCommand({ context, state, connection, isHeld: true }, next.words);
    stream.output += reply ?? '';
    if (reply === undefined) ending = 'blocked';
    else if (/^quit$/i.test(next.words[0]!)) ending = 'closed';
    woken.push(...unblocked(context, state));
  }
  const { output } = stream;
  Object.assign(stream, { unread: stream.unread.slice(at), output: null });
  if (output !== '' || ending !== 'blocked') writeReplies(context, connection, output);
  if (ending === 'closed') {
    context.sockets.hangUp(connection, 'server');
    state.clients.delete(connection);
  }
  serveBlocked(context, state, woken);
}

/** Answers the blocked clients whose wait is over, and goes on with what they have sent meanwhile. */
export function serveBlocked(context: ProgramContext, state: RedisState, woken = unblocked(context, state)): void {
  for (const { connection, reply } of woken) {
    const client = state.clients.get(connection);
    const text = encoded(reply, protocolOf(client));
    if (client?.stream) serveStream(context, state, connection, text);
    else context.sockets.respond(connection, textResponse(text));
  }
}
