/** Debounces an input that comes as a series of events and has no event for its end, such as key presses or zooming. */
const DELAY_MS = { keys: 250, zoom: 140 } as const;

export class InputDebouncer {
  readonly #restMs: number;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(input: keyof typeof DELAY_MS) {
    this.#restMs = DELAY_MS[input];
  }

  get isPending(): boolean {
    return this.#timer !== undefined;
  }

  /** Notes one event. Only the last of a series has its `onEnd` called. */
  noteEvent(onEnd: () => void): void {
    this.cancel();
    this.#timer = setTimeout(() => {
      this.cancel();
      onEnd();
    }, this.#restMs);
  }

  readonly cancel = (): void => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  };
}
