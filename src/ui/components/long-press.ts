/** Recognises a finger that rests on something. */
const LONG_PRESS_MS = 500;

export class LongPress {
  #timer: ReturnType<typeof setTimeout> | undefined;

  begin(onLong: () => void): void {
    this.end();
    this.#timer = setTimeout(onLong, LONG_PRESS_MS);
  }

  /** The finger has moved or left. */
  readonly end = (): void => clearTimeout(this.#timer);
}
