import { call } from '../../core/host.ts';
import { nextTick, type Task } from '../../core/loop.ts';
import { watchRequest } from '../../core/probes.ts';
import { endRequest, reportAnswer } from '../../core/request-lines.ts';
import { utf8Characters } from '../bytes.ts';
import { hangUpListeners, ListeningServer, type Request } from '../net/listening-server.ts';
import { IncomingMessage, Socket } from './incoming-message.ts';
import { ServerResponse } from './server-response.ts';

type Listener = (request: IncomingMessage, response: ServerResponse) => void;

/** The requests that are not answered yet, by connection. */
const unanswered = new Map<number, ServerResponse>();

/** The held connections between their requests. */
const idle = new Map<number, Server>();

export class Server extends ListeningServer<Socket> {
  timeout = 0;
  /** Programs set these. Simplified: they have no effect. */
  keepAliveTimeout = 5000;
  headersTimeout = 60_000;
  requestTimeout = 300_000;

  constructor(options?: object | Listener, listener?: Listener) {
    super();
    const onRequest = typeof options === 'function' ? (options as Listener) : listener;
    if (onRequest) this.on('request', onRequest);
  }

  override close(callback?: (error?: Error) => void): this {
    this.closeIdleConnections();
    return super.close(callback);
  }

  closeAllConnections(): void {
    for (const socket of this.sockets) socket.destroy();
    this.closeIdleConnections();
  }

  closeIdleConnections(): void {
    for (const [connection, server] of idle) if (server === this && idle.delete(connection)) call('hangUp', connection);
  }

  setTimeout(timeoutMs: number, callback?: Task): this {
    if (callback) this.on('timeout', callback);
    this.timeout = timeoutMs;
    return this;
  }

  #serve({ connection, port, peer, message, hold }: Request): void {
    const answered = (): boolean => {
      if (!unanswered.delete(connection)) return false;
      endRequest(watched);
      if (hold && !socket.destroyed) idle.set(connection, this);
      this.sockets.delete(socket);
      this.closeIfDone();
      if (hasListener) nextTick(() => socket.destroy());
      return true;
    };
    const socket = new Socket({ address: this.peerAddress(peer), port: peer.port }, () => {
      if (!answered()) return;
      call('hangUp', connection);
      response.destroyed = true;
      nextTick(() => {
        response.emit('close');
        request.destroy();
      });
    });
    socket.localPort = port;
    const request = new IncomingMessage(socket, message.headers, message.body);
    request.method = message.method;
    request.url = message.path;
    request.headers.host ??= message.host;
    if (message.body !== '' && !request.headers['transfer-encoding'])
      request.headers['content-length'] = String(utf8Characters(message.body).length);
    const answers = (status: number): void => reportAnswer(watched, status);
    const response = new ServerResponse(request, { connection, isLast: () => !this.listening, answers, answered });
    const watched = watchRequest(connection, request, response);
    socket.on('timeout', () => {
      if (unanswered.get(connection) !== response) return;
      // The request is complete, so only these two hear of it.
      if (![response, this].map((one) => one.emit('timeout', socket)).includes(true)) socket.destroy();
    });
    if (this.timeout > 0) socket.setTimeout(this.timeout);
    unanswered.set(connection, response);
    this.sockets.add(socket);
    const hasListener = this.emit('connection', socket);
    if (request.headers.upgrade && this.listenerCount('upgrade') > 0) call('gap', 'WebSocket');
    this.emit('request', request, response);
  }

  protected override receive(event: Request): void {
    const { connection, message } = event;
    idle.delete(connection);
    if (message.connectOnly) {
      idle.set(connection, this);
      call('writeBack', connection, '');
    } else if (message.protocol === 'http') this.#serve(event);
    else call('respond', connection, { status: 400, headers: { Connection: 'close' }, body: '' });
  }
}

hangUpListeners.push((connection) => {
  idle.delete(connection);
  unanswered.get(connection)?.destroy();
});
