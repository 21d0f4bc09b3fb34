/** The page's `XMLHttpRequest`, on top of its `fetch`. Simplified: it reports no progress of an upload. */
import { parseJson } from '../../../../../lib/parse-json.ts';
import { unsupported } from './channel.ts';
import { simulatedFetch } from './fetch.ts';

const STATES = { UNSENT: 0, OPENED: 1, HEADERS_RECEIVED: 2, LOADING: 3, DONE: 4 };
const EVENTS = ['readystatechange', 'loadstart', 'progress', 'load', 'error', 'abort', 'timeout', 'loadend'] as const;

export class SimulatedXmlHttpRequest extends EventTarget {
  readyState: number = STATES.UNSENT;
  responseType: XMLHttpRequestResponseType = '';
  responseText = '';
  response: unknown = '';
  responseXML: Document | null = null;
  timeout = 0;
  withCredentials = false;
  readonly upload = new EventTarget();
  #request = { method: 'GET', url: '', headers: new Headers() };
  #answer: Response | null = null;
  #sending: AbortController | null = null;

  constructor() {
    super();
    for (const type of EVENTS) {
      Reflect.set(this, `on${type}`, null);
      this.addEventListener(type, (event) => Reflect.get(this as object, `on${type}`)?.call(this, event));
    }
  }

  get status(): number {
    return this.#answer?.status ?? 0;
  }

  get statusText(): string {
    return this.#answer?.statusText ?? '';
  }

  get responseURL(): string {
    return this.#answer?.url ?? '';
  }

  open(method: string, url: string | URL, isAsync = true): void {
    if (!isAsync) throw unsupported('XMLHttpRequest.open(…, false)');
    this.#sending?.abort();
    this.#sending = this.#answer = this.responseXML = null;
    this.response = this.responseText = '';
    this.#request = { method, url: new URL(url, document.baseURI).href, headers: new Headers() };
    this.#enter(STATES.OPENED);
  }

  setRequestHeader(name: string, value: string): void {
    this.#requireOpened();
    this.#request.headers.append(name, value);
  }

  getResponseHeader(name: string): string | null {
    return this.#answer?.headers.get(name) ?? null;
  }

  getAllResponseHeaders(): string {
    return [...(this.#answer?.headers ?? [])].map(([name, value]) => `${name}: ${value}\r\n`).join('');
  }

  /** Every response is UTF-8 text, so there is nothing to override. */
  overrideMimeType(): void {}

  send(body: XMLHttpRequestBodyInit | null = null): void {
    this.#requireOpened();
    const { method, url, headers } = this.#request;
    const sending = (this.#sending = new AbortController());
    const fail = (type: 'error' | 'timeout'): void => void (this.#sending === sending && this.#fail(type));
    if (this.timeout > 0) setTimeout(() => fail('timeout'), this.timeout);
    this.#fire('loadstart');
    simulatedFetch(url, {
      method,
      headers,
      body: /^(GET|HEAD)$/i.test(method) ? null : body,
      credentials: this.withCredentials ? 'include' : 'same-origin',
      signal: sending.signal,
    }).then(
      async (answer) => this.#receive(sending, answer, await answer.text()),
      () => fail('error'),
    );
  }

  abort(): void {
    if (this.#sending) this.#fail('abort');
    if (this.readyState === STATES.DONE) this.readyState = STATES.UNSENT;
  }

  #receive(sending: AbortController, answer: Response, text: string): void {
    // Each event's listener may abort the request, or open another.
    if (this.#sending !== sending) return;
    this.#answer = answer;
    this.#enter(STATES.HEADERS_RECEIVED);
    if (this.#sending !== sending) return;
    this.responseText = text;
    this.#enter(STATES.LOADING);
    this.#fire('progress');
    if (this.#sending !== sending) return;
    const type = answer.headers.get('content-type') ?? '';
    if (this.responseType === 'document' || /[/+]xml\b/.test(type))
      this.responseXML = new DOMParser().parseFromString(text, type.includes('html') ? 'text/html' : 'text/xml');
    this.response = this.#decoded(text, type);
    this.#finish('load');
  }

  #decoded(text: string, type: string): unknown {
    if (this.responseType === 'blob') return new Blob([text], { type });
    if (this.responseType === 'arraybuffer') return new TextEncoder().encode(text).buffer;
    if (this.responseType === 'document') return this.responseXML;
    return this.responseType === 'json' ? (parseJson(text) ?? null) : text;
  }

  #fail(type: 'error' | 'timeout' | 'abort'): void {
    this.#sending?.abort();
    this.#answer = null;
    this.#finish(type);
  }

  #finish(type: (typeof EVENTS)[number]): void {
    this.#sending = null;
    this.#enter(STATES.DONE);
    this.#fire(type);
    this.#fire('loadend');
  }

  #requireOpened(): void {
    if (this.readyState !== STATES.OPENED || this.#sending)
      throw new DOMException("The object's state must be OPENED.", 'InvalidStateError');
  }

  #enter(state: number): void {
    this.readyState = state;
    this.dispatchEvent(new Event('readystatechange'));
  }

  #fire(type: (typeof EVENTS)[number]): void {
    this.dispatchEvent(new ProgressEvent(type, { loaded: this.responseText.length }));
  }
}

Object.assign(SimulatedXmlHttpRequest, STATES);
Object.assign(SimulatedXmlHttpRequest.prototype, STATES);
