/** Measures how long each paint of the canvas map takes. It records only while `swarmscopeStageMeter` is an array. */
interface PaintTiming {
  at: number;
  layoutMs: number;
  staticMs: number;
  movingMs: number;
  machinesPainted: number;
}

declare global {
  interface Window {
    swarmscopeStageMeter?: PaintTiming[];
  }
}

/** Times the three stages of one paint of the map. */
export class PaintMeter {
  readonly #timing = { at: performance.now(), layoutMs: 0, staticMs: 0, movingMs: 0 };
  #stageBegan = this.#timing.at;

  endStage(stage: 'layoutMs' | 'staticMs' | 'movingMs'): void {
    const now = performance.now();
    this.#timing[stage] = now - this.#stageBegan;
    this.#stageBegan = now;
  }

  report(machinesPainted: number): void {
    window.swarmscopeStageMeter?.push({ ...this.#timing, machinesPainted });
  }
}
