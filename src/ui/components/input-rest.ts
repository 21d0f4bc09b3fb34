/** Debounces an input that comes as a series of events and has no event for its end, such as key presses or zooming. */
const REST_MS = { keys: 250, zoom: 140 } as const;

export class InputRest {
  readonly #restMs: number;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(input: keyof typeof REST_MS) {
    this.#restMs = REST_MS[input];
  }

  get isMoving(): boolean {
    return this.#timer !== undefined;
  }

  /** Notes one event. Only the last of a series has its `onEnd` called. */
  moved(onRest: () => void): void {
    this.cancel();
    this.#timer = setTimeout(() => {
      this.cancel();
      onRest();
    }, this.#restMs);
  }

  readonly cancel = (): void => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  };
}
