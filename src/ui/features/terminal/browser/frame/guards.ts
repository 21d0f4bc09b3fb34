/**
 * Closes the ways to a real address that a content security policy leaves open, and reports what the policy refuses.
 * It also gives the connections that are not simulated a clear failure.
 */
import { notify, unsupported } from './channel.ts';
import { override } from './override.ts';

interface TrustedTypes {
  createPolicy(name: string, rules: Record<string, (text: string, type: string, sink: string) => string>): unknown;
}

/**
 * Browsers open a connection for a hint in a `<link>`, and Chromium also for a frame that it will then refuse. The first
 * of two equal attributes counts, and `srcdoc` wins over `src`.
 */
function withoutConnections(html: string): string {
  const framesEmptied = html.replace(/<iframe(?=[\s/>])/gi, '$& srcdoc="" ');
  const mayHint = /preconnect|dns-prefetch|&#/i.test(html);
  return mayHint ? framesEmptied.replace(/<link(?=[\s/>])/gi, '$& rel="" ') : framesEmptied;
}

/** It fails as a connection to a server that is down does, so the page's own handling of that runs. */
const failingConnection = (feature: string, closed: number, events: readonly string[]): unknown =>
  class extends EventTarget {
    static readonly CONNECTING = 0;
    static readonly OPEN = 1;
    static readonly CLOSED = closed;
    readyState = 0;

    readonly url: string;

    constructor(url: string) {
      super();
      this.url = url;
      unsupported(`${feature} (${url})`);
      setTimeout(() => {
        this.readyState = closed;
        for (const event of events.map((type) => new Event(type))) {
          this.dispatchEvent(event);
          Reflect.get(this as object, `on${event.type}`)?.call(this, event);
        }
      });
    }

    send(): void {
      throw unsupported(`${feature} (${this.url})`);
    }

    close(): void {
      this.readyState = closed;
    }
  };

/** Returns a parser for the page's own markup, which is made harmless element by element. */
export function installGuards(): (html: string) => Document {
  for (const name of Object.getOwnPropertyNames(window).filter((one) => /^(webkit|moz)?RTC|^WebTransport$/.test(one))) {
    class Refused {
      constructor() {
        throw unsupported(name);
      }
    }
    override(window, { [name]: Refused });
  }
  override(window, {
    WebSocket: failingConnection('WebSocket', 3, ['error', 'close']),
    EventSource: failingConnection('EventSource', 2, ['error']),
  });
  // A page on plain HTTP has none, and in a sandbox even a look at it throws.
  Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
  addEventListener(
    'securitypolicyviolation',
    ({ blockedURI }) => /^\w+:\/\//.test(blockedURI) && notify('blocked', blockedURI),
    true,
  );
  const same = (text: string): string => text;
  const trustedTypes: TrustedTypes | undefined = Reflect.get(window, 'trustedTypes');
  trustedTypes?.createPolicy('default', { createHTML: withoutConnections, createScript: same, createScriptURL: same });
  const own = trustedTypes?.createPolicy('page', { createHTML: same }) as { createHTML: typeof same } | undefined;
  return (html) => new DOMParser().parseFromString(own?.createHTML(html) ?? html, 'text/html');
}
