/** A run's connections, as a server and as a client. The guest can name only those that are its own. */
import { milliseconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { FlowResult } from '../../engine/runtime/sockets.ts';
import { unixMs } from '../servers/http-server.ts';
import { probesOf } from '../servers/probes.ts';
import type { GuestEvent, Message } from './bridge.ts';
import type { Effect, Run } from './process-state.ts';
import { flush, streamAnswered, writeBack } from './streams.ts';

const MOST_OPEN = 1024;
const MOST_UNSENT_BYTES = 16 * 2 ** 20;

const sizeOf = ({ body }: Message): number => 200 + body.length;

/** Returns true if the simulator cannot afford this effect. */
export function isOverloaded({ opened, unsent }: Run, [name]: Effect): boolean {
  if (name === 'reportLines' || name === 'reportCaller') return false;
  return name === 'connect' ? Object.keys(opened).length >= MOST_OPEN : unsent > MOST_UNSENT_BYTES;
}

export function forgetClient({ served, awaited, lines }: Run, connection: number): void {
  delete served[connection];
  delete awaited[connection];
  delete lines[connection];
}

export function carryOut(context: ProgramContext, run: Run, effect: Exclude<Effect, ['exit', number]>): void {
  const { sockets } = context;
  const [, id] = effect;
  const token = run.prefix + id;
  const own = run.opened[id];
  switch (effect[0]) {
    case 'respond':
      if (id in run.served) sockets.respond(id, effect[2]);
      delete run.lines[id];
      if (!run.served[id]) forgetClient(run, id);
      return;
    case 'reportLines':
      if (!(id in run.served)) return;
      run.lines[id] = { ...effect[2], since: run.lines[id]?.since ?? context.now };
      return sockets.reportLines?.(id, effect[2]);
    case 'reportCaller':
      return own && sockets.reportCaller?.(own.connection, effect[2]);
    case 'writeBack':
      if (id in run.served) writeBack(context, run, id, effect[2]);
      if (effect[2] !== '' && !run.served[id]) forgetClient(run, id);
      return;
    case 'hangUp':
      if (id in run.served) sockets.hangUp(id, 'server');
      return forgetClient(run, id);
    case 'connect': {
      if (own) return;
      const [, , host, port, message, { hold = false, timeoutMs, tls }] = effect;
      // Simplified: any certificate is accepted.
      const request = tls
        ? { ...message, tls: { serverName: host, trusted: null, nowMs: unixMs(context.now) } }
        : message;
      const options = { hold, ...(timeoutMs && { timeout: milliseconds(Math.ceil(timeoutMs)) }) };
      const stream = message.connectOnly && { unsent: '', isEnding: false, isOpen: false };
      const first = stream ? { ...request, bytes: '' } : request;
      const connection = sockets.connect(token, { host, port, protocol: 'tcp' }, first, options);
      run.opened[id] = { connection, isHeld: hold, queue: [], ...(stream && { stream }) };
      return;
    }
    case 'send':
      if (own?.queue) {
        own.queue.push(effect[2]);
        run.unsent += sizeOf(effect[2]);
      } else if (own) {
        own.queue = [];
        sockets.send(own.connection, token, effect[2]);
      }
      return;
    case 'writeOut':
      if (!own?.stream) return;
      own.stream.unsent += effect[2];
      run.unsent += effect[2].length;
      return flush(context, run, id);
    case 'awaitDrain':
      if (own?.stream) own.stream.awaitsDrain = true;
      return;
    case 'end':
      if (!own?.stream) return;
      own.stream.isEnding = true;
      return flush(context, run, id);
    case 'keepAlive': {
      const [, , side, settings] = effect;
      const connection = side === 'client' ? own?.connection : id in run.served ? id : undefined;
      if (connection !== undefined) sockets.keepAlive?.(connection, settings && probesOf(settings), side);
      return;
    }
    case 'close':
      run.unsent -= own?.stream?.unsent.length ?? 0;
      // The kernel still delivers the bytes that are on their way.
      if (own?.stream?.isOpen && own.queue) sockets.end(own.connection);
      else if (own) sockets.hangUp(own.connection);
      for (const message of own?.queue ?? []) run.unsent -= sizeOf(message);
      delete run.opened[id];
      return;
    case 'lookUp':
      return sockets.resolve(token, effect[2]);
  }
}

/** Sends the next message, if one waits. Returns what the guest learns, which is nothing if it has closed the connection. */
export function answered(context: ProgramContext, run: Run, id: number, result: FlowResult): GuestEvent[] {
  const own = run.opened[id];
  if (!own) return [];
  if (own.stream) {
    const events = streamAnswered(run, id, result);
    if (result.ok && result.response.bytes !== undefined) flush(context, run, id);
    else carryOut(context, run, ['close', id]);
    return events;
  }
  const next = result.ok && own.queue?.shift();
  if (next) run.unsent -= sizeOf(next);
  if (!result.ok || !own.isHeld) carryOut(context, run, ['close', id]);
  else if (next) context.sockets.send(own.connection, run.prefix + id, next);
  else own.queue = null;
  if (!result.ok) return [{ kind: 'failure', id, reason: result.reason, remote: result.remote }];
  const { status, headers, body } = result.response;
  return [{ kind: 'answer', id, reply: { status, headers, body }, remote: result.remote, local: result.local }];
}

/** Closes everything, as the kernel does when a process ends. */
export function closeAll(context: ProgramContext, run: Run): void {
  for (const port of run.ports) context.sockets.unlisten(port);
  for (const id of Object.keys(run.served)) carryOut(context, run, ['hangUp', Number(id)]);
  for (const id of Object.keys(run.opened)) carryOut(context, run, ['close', Number(id)]);
}
