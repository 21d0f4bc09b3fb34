/** The event loop: each event of the host, then ticks, promise jobs and immediates, in Node's order. */

import type { GuestEvent } from '../../bridge.ts';
import { call, handlers, native } from './host.ts';
import { leaveRequest, reportRequests } from './request-lines.ts';
import { TimerQueue } from './timer-queue.ts';

export type Task = () => void;

/** What `process` does at these points. */
export interface Lifecycle {
  uncaught(error: unknown): void;
  unhandled(reason: unknown, promise: Promise<unknown>): void;
  /** Nothing is left to wait for. The listeners of `beforeExit` may add something. */
  beforeExit(): void;
  exit(): void;
}

/** A chain of immediates may be endless, so time passes after this many rounds. */
const ROUNDS_WITHOUT_TIME = 200;

export const lifecycle = {} as Lifecycle;
export const timers = new TimerQueue();
export const immediates = new Set<Task>();

let ticks: Task[] = [];
let holds = 0;
const rejections = new Map<Promise<unknown>, unknown>();

/** Keeps the process alive while it is open, unless the program calls `unref`. */
export class Handle {
  #isOpen = false;
  #hasRef = true;

  #change(isOpen: boolean, hasRef: boolean): this {
    holds += Number(isOpen && hasRef) - Number(this.#isOpen && this.#hasRef);
    this.#isOpen = isOpen;
    this.#hasRef = hasRef;
    return this;
  }

  setOpen(isOpen: boolean): this {
    return this.#change(isOpen, this.#hasRef);
  }

  ref(): this {
    return this.#change(this.#isOpen, true);
  }

  unref(): this {
    return this.#change(this.#isOpen, false);
  }

  hasRef(): boolean {
    return this.#hasRef;
  }
}

export function nextTick(task: Task): void {
  ticks.push(task);
}

/** Runs a task in the loop's next round, as the result of input or output would arrive. */
export function later(task: Task): void {
  holds++;
  immediates.add(() => {
    holds--;
    task();
  });
}

export function rejected(promise: Promise<unknown>, reason: unknown, isHandled: boolean): void {
  if (isHandled) rejections.delete(promise);
  else rejections.set(promise, reason);
}

/** QuickJS rejects promises of its own when a module fails, and nobody can handle those. */
export function forgetRejections(reason: unknown): void {
  for (const [promise, other] of rejections) if (other === reason) rejections.delete(promise);
}

function attempt(task: Task): void {
  try {
    task();
  } catch (error) {
    lifecycle.uncaught(error);
  }
}

function reportRejections(): void {
  for (const [promise, reason] of rejections) {
    rejections.delete(promise);
    lifecycle.unhandled(reason, promise);
  }
}

function run(task: Task): void {
  attempt(task);
  for (;;) {
    while (ticks.length > 0) {
      const batch = ticks;
      ticks = [];
      for (const tick of batch) attempt(tick);
    }
    try {
      native.runJobs();
    } catch (error) {
      lifecycle.uncaught(error);
      continue;
    }
    if (ticks.length > 0) continue;
    if (rejections.size === 0) return;
    attempt(reportRejections);
  }
}

function runTimers(untilMs: number): void {
  for (const timer of timers.due(untilMs)) {
    leaveRequest();
    if (timers.remove(timer)) run(timer.fire);
  }
}

function runImmediates(): void {
  for (let round = 0; immediates.size > 0 && holds > 0; round++) {
    if (round === ROUNDS_WITHOUT_TIME) {
      timers.wakeAt(call('now') + 1);
      return;
    }
    for (const task of [...immediates]) if (immediates.delete(task)) run(task);
  }
}

export function deliver(json: string): void {
  const event: GuestEvent = JSON.parse(json);
  leaveRequest();
  if (event.kind === 'wake') runTimers(timers.woken());
  else run(() => (handlers[event.kind] as (event: GuestEvent) => void)(event));
  // Starting takes a millisecond, so the shortest timers come before the first immediates.
  if (event.kind === 'start' && holds > 0 && immediates.size > 0) runTimers(call('now') + 1);
  runImmediates();
  while (holds === 0) {
    run(lifecycle.beforeExit);
    if (holds === 0) lifecycle.exit();
    runImmediates();
  }
  reportRequests();
  timers.wakeForFirst();
}
