import { requireFunction } from '../core/errors.ts';
import { call, library } from '../core/host.ts';
import { defineLazily } from '../core/lazy.ts';
import { Handle, immediates, type Task, timers } from '../core/loop.ts';
import type { Timer } from '../core/timer-queue.ts';
import { PROMISIFIED } from './callbacks.ts';

type Callback = (...args: unknown[]) => void;

const LONGEST_MS = 2 ** 31 - 1;

/** The timers that the program has turned into numbers. */
const numbered = new Map<number, Timeout>();
let lastNumber = 0;

class Timeout extends Handle {
  readonly #timer: Timer;
  readonly #delayMs: number;
  #number = 0;
  #isCleared = false;

  constructor(callback: Callback, delay: unknown, args: unknown[], repeats: boolean) {
    super();
    requireFunction(callback);
    this.#delayMs = Number(delay) >= 1 && Number(delay) <= LONGEST_MS ? Math.trunc(Number(delay)) : 1;
    const fire = (): void => {
      if (repeats) this.#start();
      else this.#finish();
      callback.apply(this, args);
    };
    this.#timer = { dueMs: 0, fire };
    this.#start();
  }

  #start(): void {
    this.#timer.dueMs = call('now') + this.#delayMs;
    timers.add(this.#timer);
    this.setOpen(true);
  }

  #finish(): void {
    numbered.delete(this.#number);
    this.setOpen(false);
  }

  refresh(): this {
    timers.remove(this.#timer);
    if (!this.#isCleared) this.#start();
    return this;
  }

  close(): this {
    this.#isCleared = true;
    timers.remove(this.#timer);
    this.#finish();
    return this;
  }

  [Symbol.toPrimitive](): number {
    this.#number ||= ++lastNumber;
    numbered.set(this.#number, this);
    return this.#number;
  }
}

class Immediate extends Handle {
  readonly #task: Task;

  constructor(callback: Callback, args: unknown[]) {
    super();
    requireFunction(callback);
    this.#task = () => {
      this.setOpen(false);
      callback.apply(this, args);
    };
    immediates.add(this.#task);
    this.setOpen(true);
  }

  close(): void {
    immediates.delete(this.#task);
    this.setOpen(false);
  }
}

function clear(timer: unknown): void {
  if (timer instanceof Timeout || timer instanceof Immediate) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string') numbered.get(Number(timer))?.close();
}

export const timerFunctions = {
  setTimeout: (callback: Callback, delay?: unknown, ...args: unknown[]): Timeout =>
    new Timeout(callback, delay, args, false),
  setInterval: (callback: Callback, delay?: unknown, ...args: unknown[]): Timeout =>
    new Timeout(callback, delay, args, true),
  setImmediate: (callback: Callback, ...args: unknown[]): Immediate => new Immediate(callback, args),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

const promises = (): typeof import('node:timers/promises') => library('timers/promises');

for (const name of ['setTimeout', 'setImmediate'] as const)
  Object.defineProperty(timerFunctions[name], PROMISIFIED, {
    get: () => promises()[name],
  });

export default defineLazily({ ...timerFunctions }, { promises });
