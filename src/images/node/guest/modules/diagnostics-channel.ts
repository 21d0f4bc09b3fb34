/** `node:diagnostics_channel`, without the subscribers of traces. */

import { fillGaps, gap } from '../gaps.ts';

type Name = string | symbol;
type Subscriber = (message: unknown, name: Name) => void;

class Channel {
  readonly name: Name;
  hasSubscribers = false;
  #subscribers: Subscriber[] = [];

  constructor(name: Name) {
    this.name = name;
  }

  subscribe(subscriber: Subscriber): void {
    if (String(this.name).startsWith('tracing:')) gap('subscribing to a tracing channel');
    this.#subscribers = [...this.#subscribers, subscriber];
    this.hasSubscribers = true;
  }

  unsubscribe(subscriber: Subscriber): boolean {
    const at = this.#subscribers.indexOf(subscriber);
    if (at >= 0) this.#subscribers = this.#subscribers.toSpliced(at, 1);
    this.hasSubscribers = this.#subscribers.length > 0;
    return at >= 0;
  }

  publish(message: unknown): void {
    for (const subscriber of this.#subscribers) subscriber(message, this.name);
  }
}
fillGaps(Channel.prototype, 'diagnostics_channel.Channel#', 'bindStore unbindStore runStores');

const channels = new Map<Name, Channel>();

const channel = (name: Name): Channel => channels.get(name) ?? channels.set(name, new Channel(name)).get(name)!;

function tracingChannel(name: string): object {
  const events = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'];
  const tracing = Object.fromEntries(events.map((event) => [event, channel(`tracing:${name}:${event}`)]));
  fillGaps(
    tracing,
    'diagnostics_channel.TracingChannel#',
    'subscribe unsubscribe traceSync tracePromise traceCallback',
  );
  return Object.assign(tracing, { hasSubscribers: false });
}

export default {
  Channel,
  channel,
  tracingChannel,
  hasSubscribers: (name: Name): boolean => channel(name).hasSubscribers,
  subscribe: (name: Name, subscriber: Subscriber): void => channel(name).subscribe(subscriber),
  unsubscribe: (name: Name, subscriber: Subscriber): boolean => channel(name).unsubscribe(subscriber),
};
