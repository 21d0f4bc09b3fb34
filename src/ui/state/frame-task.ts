/** Runs a callback at most once per animation frame, however often it is requested. */

/** Longer than one frame of the display, and shorter than two. */
const SKIP_MS = 20;

export class FrameTask {
  readonly #work: () => void;
  #frame = 0;
  #skip: ReturnType<typeof setTimeout> | undefined;

  constructor(work: () => void) {
    this.#work = work;
  }

  readonly request = (): void => {
    this.#frame ||= requestAnimationFrame(this.runNow);
  };

  /** Lets one frame pass first. */
  requestAtHalfRate(): void {
    this.#skip ??= setTimeout(this.request, SKIP_MS);
  }

  readonly runNow = (): void => {
    this.cancel();
    this.#work();
  };

  cancel(): void {
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#skip);
    this.#frame = 0;
    this.#skip = undefined;
  }
}
