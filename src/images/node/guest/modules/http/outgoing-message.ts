import { Stream } from 'node:stream';
import { coded } from '../../core/errors.ts';
import { call } from '../../core/host.ts';
import { nextTick, type Task } from '../../core/loop.ts';
import { textOf } from '../bytes.ts';

export type HeaderValue = string | number | readonly string[];

export const SEND = Symbol('send');

const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
const UNSENDABLE = /[^\t\x20-\x7e\x80-\xff]/;

export const headersSent = (verb: string): Error =>
  coded('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);

export function validateHeaderName(name: string): void {
  if (typeof name !== 'string' || !TOKEN.test(name))
    throw coded('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`, TypeError);
}

export function validateHeaderValue(name: string, value: HeaderValue): void {
  if (value === undefined)
    throw coded('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`, TypeError);
  if (UNSENDABLE.test(value as string))
    throw coded('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`, TypeError);
}

/** The base of a server's response and a client's request. */
export abstract class OutgoingMessage extends Stream {
  headersSent = false;
  writableEnded = false;
  writableFinished = false;
  destroyed = false;
  /** By their names in lower case. */
  readonly #headers = new Map<string, [name: string, value: HeaderValue]>();
  #body = '';

  /** Gets all that was written since it last returned true. */
  abstract [SEND](body: string, isLast: boolean): boolean;

  get finished(): boolean {
    return this.writableEnded;
  }

  get writable(): boolean {
    return !this.destroyed;
  }

  setHeader(name: string, value: HeaderValue): this {
    if (this.headersSent) throw headersSent('set');
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this.#headers.set(name.toLowerCase(), [name, value]);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const earlier = this.getHeader(name);
    return this.setHeader(name, earlier === undefined ? value : [earlier, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase())?.[1];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    if (this.headersSent) throw headersSent('remove');
    this.#headers.delete(name.toLowerCase());
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()];
  }

  getHeaders(): Record<string, HeaderValue> {
    return Object.setPrototypeOf(Object.fromEntries([...this.#headers].map(([key, [, value]]) => [key, value])), null);
  }

  /** As the bridge takes them. */
  _renderHeaders(): Record<string, string> {
    const headers: Record<string, string> = {};
    this.#headers.forEach(([name, value]) => {
      headers[name] = Array.isArray(value) ? value.join('\n') : String(value);
    });
    return headers;
  }

  _implicitHeader(): void {
    this.headersSent = true;
  }

  flushHeaders(): void {
    this.#add('', false);
  }

  write(chunk: unknown, encoding?: BufferEncoding | Task, callback?: Task): boolean {
    if (this.writableEnded) {
      nextTick(() => this.emit('error', coded('ERR_STREAM_WRITE_AFTER_END', 'write after end')));
      return false;
    }
    this.#add(textOf(chunk, 'chunk', typeof encoding === 'string' ? encoding : null), false);
    const done = typeof encoding === 'function' ? encoding : callback;
    if (done) nextTick(done);
    return true;
  }

  end(chunk?: unknown, encoding?: BufferEncoding | Task, callback?: Task): this {
    const done = (typeof chunk === 'function' ? chunk : typeof encoding === 'function' ? encoding : callback) as Task;
    const hasChunk = chunk && chunk !== done;
    if (this.writableEnded) {
      if (hasChunk) this.write(chunk);
      return this;
    }
    const text = hasChunk ? textOf(chunk, 'chunk', typeof encoding === 'string' ? encoding : null) : '';
    if (done) this.once('finish', done);
    this.#add(text, true);
    return this;
  }

  #add(text: string, isLast: boolean): void {
    if (!this.headersSent) this._implicitHeader();
    if (isLast && this.#headers.has('content-encoding') && this.getHeader('content-encoding') !== 'identity')
      call('gap', 'A compressed body');
    this.writableEnded = isLast;
    this.#body += text;
    if (this.destroyed || this[SEND](this.#body, isLast)) this.#body = '';
  }
}
