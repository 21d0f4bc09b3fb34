/** Detects a long press on a touch screen. */
const LONG_PRESS_MS = 500;

export class LongPress {
  #timer: ReturnType<typeof setTimeout> | undefined;

  begin(onLong: () => void): void {
    this.end();
    this.#timer = setTimeout(onLong, LONG_PRESS_MS);
  }

  /** Cancels the press. Call it when the finger moves or lifts. */
  readonly end = (): void => clearTimeout(this.#timer);
}
