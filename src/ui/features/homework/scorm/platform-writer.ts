/**
 * Sends values to a learning platform so that a commit which arrives has delivered all of them. Moodle sends only what
 * has changed since its previous request, even if that failed, and still answers "true". So a value that may have been
 * lost is first committed as a slightly different one, which makes the real value a change again. While the page is
 * hidden or closing, Moodle sends those two requests as beacons, which can overtake each other.
 */
import type { Platform } from './platform-api.ts';

/** Values of the SCORM data model, by element name. */
export type Values = Readonly<Record<string, string>>;

export const SUSPEND_DATA = 'cmi.suspend_data';
export const STATUS = 'cmi.core.lesson_status';
export const SCORE = 'cmi.core.score.raw';
export const EXIT = 'cmi.core.exit';

/** Returns another valid value. If the platform keeps it, the work still opens and the next visit corrects it. */
function interimValue(element: string, value: string): string {
  if (element === SUSPEND_DATA) return `${value} `;
  if (element === STATUS) return value === 'incomplete' ? 'browsed' : 'incomplete';
  if (element === EXIT) return value === '' ? 'suspend' : '';
  // Changes a score by 0.01, because scores are compared as numbers and `80.0` would not differ from `80`.
  return Math.abs(Number(value) - 0.01).toFixed(2);
}

/** Every method throws `PlatformError`. */
export class PlatformWriter {
  readonly #platform: Platform;
  #confirmed: Values;
  /** The elements that may not have arrived. */
  readonly #unconfirmed = new Set<string>();
  /** The elements that have been changed during this visit. */
  readonly #changed = new Set<string>();

  constructor(platform: Platform, stored: Values) {
    this.#platform = platform;
    this.#confirmed = stored;
  }

  /** Treats all commits so far as lost, although the platform has accepted them. */
  assumeLost(): void {
    for (const element of this.#changed) this.#unconfirmed.add(element);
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
    for (const element of this.#unconfirmed) this.#changed.add(element);
    this.#unconfirmed.clear();
  }
}
