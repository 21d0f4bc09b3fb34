/**
 * The time scale of the lanes. Long idle periods can be collapsed to a narrow band; positions are computed in this
 * squeezed time.
 */

import { isKeyEvent } from '../../../diagnosis/facts/key-events.ts';
import type { Micros, TraceEvent } from '../../../protocol/events.ts';

/** A period that is collapsed to the length `kept`. */
export interface Fold {
  from: Micros;
  to: Micros;
  kept: Micros;
}

export interface TimeScale {
  /** In order of time; they do not touch. */
  folds: readonly Fold[];
  squeeze(at: Micros): Micros;
  /** The inverse of `squeeze`. */
  stretch(squeezed: Micros): Micros;
}

export const plainScale: TimeScale = { folds: [], squeeze: (at) => at, stretch: (at) => at };

/** An idle period longer than this share of the visible range is collapsed ... */
const QUIET_SHARE = 0.12;
/** ... to this share. The same share stays uncollapsed at each edge, to leave room for labels. */
const KEPT_SHARE = 0.035;
const EDGE_SHARE = 0.025;

/** Returns a scale that collapses the periods without notable events. `latest` is the newest moment. */
export function foldedScale(events: readonly TraceEvent[], latest: Micros, span: Micros): TimeScale {
  const folds: Fold[] = [];
  const edge = span * EDGE_SHARE;
  let before: Micros = 0;
  const gapTo = (at: Micros) => {
    if (at - before > span * QUIET_SHARE) folds.push({ from: before + edge, to: at - edge, kept: span * KEPT_SHARE });
    before = Math.max(before, at);
  };
  for (const event of events) if (isKeyEvent(event)) gapTo(event.at);
  gapTo(latest);
  return scaleOf(folds);
}

/** The scale with these folds. */
export function scaleOf(folds: readonly Fold[]): TimeScale {
  // The time removed before each fold.
  let gone = 0;
  const removed = folds.map(({ from, to, kept }) => {
    const here = gone;
    gone += to - from - kept;
    return here;
  });
  /** The last fold that begins at or before a moment. */
  const foldAt = (isBefore: (index: number) => boolean): number => {
    let [low, high] = [0, folds.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (isBefore(middle)) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  };
  return {
    folds,
    squeeze(at) {
      const index = foldAt((one) => folds[one]!.from <= at);
      const fold = folds[index];
      if (!fold) return at;
      const inside = Math.min(at, fold.to) - fold.from;
      const shown = (inside / (fold.to - fold.from)) * fold.kept;
      return fold.from - removed[index]! + shown + Math.max(0, at - fold.to);
    },
    stretch(squeezed) {
      const index = foldAt((one) => folds[one]!.from - removed[one]! <= squeezed);
      const fold = folds[index];
      if (!fold) return squeezed;
      const past = squeezed - (fold.from - removed[index]!);
      if (past >= fold.kept) return fold.to + past - fold.kept;
      return fold.from + (past / fold.kept) * (fold.to - fold.from);
    },
  };
}
