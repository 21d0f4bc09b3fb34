/** The web's events, as far as aborting needs them. */

type Listener = (event: Event) => void;

declare const DOMException: new (message: string, name: string) => Error;

class Event {
  readonly type: string;
  target: EventTarget | null = null;

  constructor(type: string) {
    this.type = type;
  }
}

class EventTarget {
  #listeners: { type: string; listener: Listener; once: boolean }[] = [];

  addEventListener(type: string, listener: Listener, options?: { once?: boolean }): void {
    this.removeEventListener(type, listener);
    this.#listeners.push({ type, listener, once: options?.once === true });
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#listeners = this.#listeners.filter((one) => one.type !== type || one.listener !== listener);
  }

  dispatchEvent(event: Event): boolean {
    event.target = this;
    for (const { type, listener, once } of this.#listeners.filter((one) => one.type === event.type)) {
      if (once) this.removeEventListener(type, listener);
      listener.call(this, event);
    }
    return true;
  }
}

function abort(
  signal: AbortSignal,
  reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
): void {
  if (signal.aborted) return;
  Object.assign(signal, { aborted: true, reason });
  const event = new Event('abort');
  signal.dispatchEvent(event);
  signal.onabort?.(event);
}

class AbortSignal extends EventTarget {
  aborted = false;
  reason: unknown;
  onabort: Listener | null = null;

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  static timeout(delayMs: number): AbortSignal {
    const signal = new AbortSignal();
    const message = 'The operation was aborted due to timeout';
    setTimeout(() => abort(signal, new DOMException(message, 'TimeoutError')), delayMs).unref();
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal();
    for (const one of signals) {
      if (one.aborted) abort(signal, one.reason);
      one.addEventListener('abort', () => abort(signal, one.reason));
    }
    return signal;
  }
}

class AbortController {
  readonly signal = new AbortSignal();

  abort(reason?: unknown): void {
    abort(this.signal, reason);
  }
}

export default { AbortController, AbortSignal, Event, EventTarget };
