/** The package `events`, with a faster `emit` for what has at most one listener. */

import EventEmitter from 'events/events.js';

type Listeners = { _events?: Record<string | symbol, unknown> };

const { emit } = EventEmitter.prototype;

Object.assign(EventEmitter.prototype, {
  emit(this: Listeners, name: string | symbol, ...args: unknown[]): boolean {
    const listener = this._events?.[name];
    if (typeof listener === 'function') {
      listener.apply(this, args);
      return true;
    }
    return (listener !== undefined || name === 'error') && emit.call(this, name, ...args);
  },
});

export default Object.assign(EventEmitter, {
  captureRejectionSymbol: Symbol.for('nodejs.rejection'),
  /** An `EventTarget` has no limit here. */
  setMaxListeners(count: number, ...targets: Partial<InstanceType<typeof EventEmitter>>[]): void {
    if (targets.length === 0) EventEmitter.defaultMaxListeners = count;
    for (const target of targets) target.setMaxListeners?.(count);
  },
});
