/** A run's sockets for bytes. The engine's side of them is `engine/network/flows/streams.ts`. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type FlowResult, textRequest } from '../../engine/runtime/sockets.ts';
import { type Bytes, bytesOf, textOf } from '../../lib/bytes.ts';
import { gapIn } from '../../lib/gap-sentence.ts';
import { parseRequest, responseText, sendReply } from '../servers/raw-http.ts';
import type { GuestEvent } from './bridge.ts';
import type { Run } from './process-state.ts';
import { summaryOf } from './summaries.ts';
import { noteGap } from './turn.ts';

const HTTP_METHOD = /^[A-Z]{3,7} /;

/** Sends the bytes that wait, unless an answer is due, and then the FIN if there is one. */
export function flush({ sockets }: ProgramContext, run: Run, id: number): void {
  const own = run.opened[id]!;
  const stream = own.stream!;
  const bytes = stream.unsent;
  if (bytes !== '' && !own.queue) {
    own.queue = [];
    stream.unsent = '';
    run.unsent -= bytes.length;
    // A request that is written by hand reaches a web server as a message, like any other.
    const request = (HTTP_METHOD.test(bytes) && parseRequest(textOf(bytes))) || textRequest(summaryOf(bytes));
    sockets.send(own.connection, run.prefix + id, { ...request, bytes });
  }
  if (!stream.isEnding || stream.unsent !== '') return;
  stream.isEnding = false;
  sockets.end(own.connection);
}

/** Returns what the guest learns. An answer without bytes is from a server that knows only messages, and ends the stream. */
export function streamAnswered(run: Run, id: number, result: FlowResult): GuestEvent[] {
  const own = run.opened[id]!;
  const stream = own.stream!;
  const { isOpen } = stream;
  if (!result.ok) {
    // The engine counts a request as failed if its server closes the connection, but the client reads a FIN.
    const isClosed = isOpen && result.dropped?.detailCode?.code === 'server-closed';
    return [isClosed ? { kind: 'closed', id } : { kind: 'failure', id, reason: result.reason, remote: result.remote }];
  }
  own.queue = null;
  stream.isOpen = true;
  const { response, remote, local } = result;
  const body = response.bytes ?? bytesOf(responseText(response));
  const events: GuestEvent[] = [];
  if (!isOpen) events.push({ kind: 'answer', id, reply: { status: 0, headers: {}, body: '' }, remote, local });
  if (body !== '') events.push({ kind: 'chunk', id, body });
  if (response.bytes === undefined) events.push({ kind: 'closed', id });
  else if (stream.awaitsDrain) {
    stream.awaitsDrain = false;
    events.push({ kind: 'drained', id });
  }
  return events;
}

/** Simplified: a client without a stream, such as `curl` or `nc`, gets the first bytes as its whole answer. */
export function writeBack(context: ProgramContext, run: Run, connection: number, bytes: Bytes): void {
  const protocol = run.awaited[connection];
  if (protocol === undefined) return context.sockets.write(connection, bytes, summaryOf(bytes));
  if (bytes !== '') sendReply(context, connection, protocol, textOf(bytes));
}

/** A server reports what its protocol lacks in an error, which the program may well swallow. */
export function noteGapIn(context: ProgramContext, run: Run, bytes: Bytes): void {
  const what = gapIn(bytes);
  if (what) noteGap(context, run, textOf(what));
}
