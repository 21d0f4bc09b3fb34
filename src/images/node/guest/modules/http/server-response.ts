import { coded } from '../../core/errors.ts';
import { call } from '../../core/host.ts';
import { nextTick, type Task } from '../../core/loop.ts';
import { utf8Characters } from '../bytes.ts';
import { discardRest, type IncomingMessage, type Socket, timeOutSocket } from './incoming-message.ts';
import { type HeaderValue, headersSent, OutgoingMessage, SEND } from './outgoing-message.ts';
import { STATUS_CODES } from './status-codes.ts';

type GivenHeaders = Record<string, HeaderValue> | readonly HeaderValue[];

/** A request's connection, as its server sees it. */
export interface Exchange {
  connection: number;
  /** The server is closing, so the client must not send another request. */
  isLast(): boolean;
  /** Called just before the answer is sent. */
  answers(status: number): void;
  answered(): void;
}

/** Simplified: the body is sent when it is complete. */
export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage: string | undefined;
  readonly req: IncomingMessage;
  readonly socket: Socket;
  readonly #exchange: Exchange;
  #status = 0;
  /** The head was fixed before the length of the body was known. */
  #isChunked = false;
  #isImplicit = false;

  constructor(request: IncomingMessage, exchange: Exchange) {
    super();
    this.req = request;
    this.socket = request.socket;
    this.#exchange = exchange;
  }

  get connection(): Socket {
    return this.socket;
  }

  writeHead(status: number, reason?: string | GivenHeaders, given?: GivenHeaders): this {
    if (this.headersSent) throw headersSent('write');
    if (!(status >= 100 && status <= 999))
      throw coded('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${status}`, RangeError);
    const headers = typeof reason === 'string' ? given : (reason ?? given);
    if (Array.isArray(headers)) {
      const words = Array.isArray(headers[0]) ? headers.flat() : headers;
      for (let index = 0; index < words.length; index += 2) this.appendHeader(words[index], words[index + 1]);
    } else if (headers) for (const [name, value] of Object.entries(headers)) this.setHeader(name, value);
    this.#status = this.statusCode = Math.trunc(status);
    this.statusMessage =
      typeof reason === 'string' ? reason : (this.statusMessage ?? STATUS_CODES[status] ?? 'unknown');
    this.#isChunked = !this.#isImplicit;
    this.headersSent = true;
    return this;
  }

  override _implicitHeader(): void {
    this.#isImplicit = true;
    this.writeHead(this.statusCode);
  }

  [SEND](body: string, isLast: boolean): boolean {
    if (!isLast) {
      this.#isChunked = true;
      if (String(this.getHeader('content-type')).startsWith('text/event-stream'))
        call('gap', 'Sending server-sent events before the response ends');
      return false;
    }
    this.#respond(body);
    this.#exchange.answered();
    nextTick(() => {
      this.writableFinished = true;
      this.emit('finish');
      discardRest(this.req);
      this.destroyed = true;
      this.emit('close');
    });
    return true;
  }

  #respond(body: string): void {
    const status = this.#status;
    const hasBody = status !== 204 && status !== 304 && this.req.method !== 'HEAD';
    const headers = this._renderHeaders();
    headers.Date ??= new Date().toUTCString();
    if (this.#exchange.isLast() || /close/i.test(`${this.req.headers.connection}`)) headers.Connection ??= 'close';
    else if (!this.hasHeader('connection')) {
      headers.Connection = 'keep-alive';
      headers['Keep-Alive'] = 'timeout=5';
    }
    if (hasBody && !this.hasHeader('content-length')) {
      if (this.#isChunked) headers['Transfer-Encoding'] = 'chunked';
      else headers['Content-Length'] = String(utf8Characters(body).length);
    }
    this.#exchange.answers(status);
    call('respond', this.#exchange.connection, { status, headers, body: hasBody ? body : '' });
  }

  setTimeout(timeoutMs: number, callback?: Task): this {
    return timeOutSocket.call(this, timeoutMs, callback) as this;
  }

  destroy(): this {
    this.socket.destroy();
    return this;
  }
}
