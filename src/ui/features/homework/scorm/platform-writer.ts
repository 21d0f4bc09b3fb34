/**
 * Sends values to a platform so that a commit which succeeds has delivered all of them.
 *
 * Moodle sends only what has changed since its previous request, even if that request failed, and still answers "true". So a value that
 * a failed commit may have lost is first committed as a slightly different one, which makes the real value a change again.
 */
import type { Platform } from './platform-api.ts';

/** By the name of the element. */
export type Values = Readonly<Record<string, string>>;

export const SUSPEND_DATA = 'cmi.suspend_data';
export const STATUS = 'cmi.core.lesson_status';
export const SCORE = 'cmi.core.score.raw';
export const EXIT = 'cmi.core.exit';

/** Returns another valid value. If the platform is left with it, the work opens and the next visit corrects the rest. */
function interimValue(element: string, value: string): string {
  if (element === SUSPEND_DATA) return `${value} `;
  if (element === STATUS) return value === 'incomplete' ? 'browsed' : 'incomplete';
  if (element === EXIT) return value === '' ? 'suspend' : '';
  // Scores are compared as numbers, so another spelling would not do.
  return Math.abs(Number(value) - 0.01).toFixed(2);
}

/** Every method throws `PlatformError`. */
export class PlatformWriter {
  readonly #platform: Platform;
  #confirmed: Values;
  /** The elements that have been changed since the last commit that succeeded. */
  readonly #unconfirmed = new Set<string>();

  constructor(platform: Platform, stored: Values) {
    this.#platform = platform;
    this.#confirmed = stored;
  }

  /** Sets the values, which the platform's next request will carry. */
  stage(values: Values): void {
    const entries = Object.entries(values);
    const lost = entries.filter(([element]) => this.#unconfirmed.has(element));
    for (const [element, value] of entries) if (value !== this.#confirmed[element]) this.#unconfirmed.add(element);
    try {
      for (const [element, value] of lost) this.#platform.set(element, interimValue(element, value));
      if (lost.length > 0) this.#platform.commit();
    } finally {
      for (const [element, value] of entries) this.#platform.set(element, value);
    }
  }

  commit(values: Values): void {
    this.stage(values);
    this.#platform.commit();
    this.#confirmed = { ...this.#confirmed, ...values };
    this.#unconfirmed.clear();
  }
}
