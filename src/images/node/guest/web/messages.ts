/** `Headers`, `Request` and `Response`. */

import { inspect } from '../core/errors.ts';
import { fillGaps, missing } from '../gaps.ts';
import { encodeUtf8, textOf } from '../modules/bytes.ts';

type HeadersInit = Iterable<readonly [string, string]> | Record<string, string>;

export class Headers {
  readonly #values = new Map<string, string[]>();

  constructor(init: HeadersInit = {}) {
    for (const [name, value] of Symbol.iterator in init ? init : Object.entries(init)) this.append(name, value);
  }

  append(name: string, value: string): void {
    this.#values.getOrInsert(name.toLowerCase(), []).push(String(value).trim());
  }

  set(name: string, value: string): void {
    this.delete(name);
    this.append(name, value);
  }

  get(name: string): string | null {
    return this.#values.get(name.toLowerCase())?.join(', ') ?? null;
  }

  getSetCookie(): string[] {
    return [...(this.#values.get('set-cookie') ?? [])];
  }

  has(name: string): boolean {
    return this.#values.has(name.toLowerCase());
  }

  delete(name: string): void {
    this.#values.delete(name.toLowerCase());
  }

  keys(): IteratorObject<string> {
    return [...this.#values.keys()].sort().values();
  }

  values(): IteratorObject<string> {
    return this.keys().map((name) => this.get(name)!);
  }

  entries(): IteratorObject<[string, string]> {
    return this.keys().map((name) => [name, this.get(name)!]);
  }

  [Symbol.iterator](): IteratorObject<[string, string]> {
    return this.entries();
  }

  forEach(visit: (value: string, name: string, headers: Headers) => void): void {
    for (const [name, value] of this) visit(value, name, this);
  }

  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return `Headers ${inspect(Object.fromEntries(this))}`;
  }
}

export const TEXT = Symbol('text');

class Body {
  readonly headers: Headers;
  bodyUsed = false;
  declare readonly [TEXT]: string | null;

  constructor(body: unknown, headers: HeadersInit | undefined) {
    this.headers = new Headers(headers);
    const isBytes = ArrayBuffer.isView(body);
    const text = body === null || body === undefined ? null : isBytes ? textOf(body, 'body') : String(body);
    Object.defineProperty(this, TEXT, { value: text });
    if (text === null || isBytes || this.headers.has('content-type')) return;
    const isForm = Reflect.get(Object(body), Symbol.toStringTag) === 'URLSearchParams';
    this.headers.set('content-type', `${isForm ? 'application/x-www-form-urlencoded' : 'text/plain'};charset=UTF-8`);
  }

  get body(): unknown {
    return this[TEXT] === null ? null : missing('the stream of a fetched body');
  }

  async text(): Promise<string> {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read');
    this.bodyUsed = true;
    return this[TEXT] ?? '';
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  async bytes(): Promise<Uint8Array> {
    return encodeUtf8(await this.text());
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).slice().buffer;
  }
}
fillGaps(Body.prototype, 'Response#', 'blob formData');

export interface RequestInit {
  method?: string;
  headers?: HeadersInit;
  body?: unknown;
  signal?: AbortSignal | null;
  redirect?: string;
}

export class Request extends Body {
  readonly url: string;
  readonly method: string;
  readonly signal: AbortSignal | null;
  readonly redirect: string;

  constructor(input: unknown, init: RequestInit = {}) {
    const base = input instanceof Request ? input : undefined;
    super(init.body ?? base?.[TEXT], init.headers ?? base?.headers);
    this.url = base?.url ?? String(input);
    this.method = init.method?.toUpperCase() ?? base?.method ?? 'GET';
    this.signal = init.signal ?? base?.signal ?? null;
    this.redirect = init.redirect ?? base?.redirect ?? 'follow';
    if (this[TEXT] !== null && (this.method === 'GET' || this.method === 'HEAD'))
      throw new TypeError('Request with GET/HEAD method cannot have body.');
  }
}

interface ResponseInit {
  status?: number;
  statusText?: string;
  headers?: HeadersInit;
}

export class Response extends Body {
  readonly status: number;
  readonly statusText: string;
  readonly ok: boolean;
  redirected = false;
  url = '';

  constructor(body?: unknown, { status = 200, statusText = '', headers }: ResponseInit = {}) {
    super(body, headers);
    this.status = status;
    this.statusText = statusText;
    this.ok = status >= 200 && status < 300;
  }

  clone(): Response {
    return Object.assign(new Response(this[TEXT], this), { url: this.url, redirected: this.redirected });
  }

  static json(value: unknown, init: ResponseInit = {}): Response {
    const headers = new Headers(init.headers);
    if (!headers.has('content-type')) headers.set('content-type', 'application/json');
    return new Response(JSON.stringify(value), { ...init, headers });
  }
}
