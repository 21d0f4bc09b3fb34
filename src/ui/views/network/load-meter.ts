/** Turns the cumulative counts of the load generators into answers per second for each container. */
import type { Micros } from '../../../protocol/events.ts';
import type { LoadView } from '../../../protocol/network-view.ts';

const SECOND: Micros = 1_000_000;

export interface MeteredLoad {
  load: LoadView;
  /** Answers per second by container. */
  answers: ReadonlyMap<string, number>;
}

interface Sample {
  at: Micros;
  byContainer: LoadView['byContainer'];
}

export class LoadMeter {
  readonly #samples = new Map<number, Sample[]>();

  /** Records the current counts. Returns the running loads, or the last one if none runs. */
  measure(loads: readonly LoadView[], now: Micros): MeteredLoad[] {
    const shown = loads.filter(({ running }) => running);
    const last = loads.at(-1);
    if (shown.length === 0 && last) shown.push(last);
    for (const id of this.#samples.keys()) if (!shown.some((load) => load.id === id)) this.#samples.delete(id);
    return shown.map((load) => ({ load, answers: this.#ratesOf(load, now) }));
  }

  #ratesOf({ id, byContainer }: LoadView, now: Micros): Map<string, number> {
    let samples = this.#samples.get(id) ?? [];
    // Time went backwards: a new cluster or an earlier time is shown.
    if ((samples.at(-1)?.at ?? 0) > now) samples = [];
    if (samples.at(-1)?.at !== now) samples = [...samples, { at: now, byContainer }];
    // The measurement starts at the newest sample that is at least a second old.
    const first = Math.max(
      0,
      samples.findLastIndex(({ at }) => at <= now - SECOND),
    );
    samples = samples.slice(first);
    this.#samples.set(id, samples);
    const from = samples[0]!;
    const span = now - from.at;
    const rates = new Map<string, number>();
    if (span < SECOND / 10) return rates;
    for (const [container, count] of Object.entries(byContainer)) {
      const rate = ((count - (from.byContainer[container] ?? 0)) * SECOND) / span;
      if (rate > 0) rates.set(container, rate);
    }
    return rates;
  }
}

/** Formats a rate as `12/s` or `0.4/s`. */
export const rateText = (perSecond: number): string =>
  `${perSecond >= 9.5 ? Math.round(perSecond) : Number(perSecond.toFixed(1))}/s`;
