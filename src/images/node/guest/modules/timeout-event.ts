/** The method `setTimeout` of requests and their sockets. Simplified: the time runs from the call, since data comes all at once. */

import type { EventEmitter } from 'node:events';
import type { Task } from '../core/loop.ts';

const timers = new WeakMap<EventEmitter, NodeJS.Timeout>();

/** Emits `timeout` after this time. 0 cancels that. */
export function setTimeoutOf<Emitter extends EventEmitter>(
  emitter: Emitter,
  timeoutMs: number,
  callback?: Task,
): Emitter {
  if (callback) emitter.once('timeout', callback);
  clearTimeout(timers.get(emitter));
  if (timeoutMs > 0) timers.set(emitter, setTimeout(() => emitter.emit('timeout'), timeoutMs).unref());
  return emitter;
}
