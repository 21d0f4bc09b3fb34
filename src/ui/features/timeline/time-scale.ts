/**
 * The time scale of the lanes. Long idle periods can be collapsed to a narrow band; positions are computed in this
 * squeezed time.
 */
import { scaleLinear } from 'd3-scale';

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
function scaleOf(folds: readonly Fold[]): TimeScale {
  let removed = 0;
  const squeezed = folds.flatMap(({ from, to, kept }) => {
    const start = from - removed;
    removed += to - from - kept;
    return [start, start + kept];
  });
  const times = folds.flatMap(({ from, to }) => [from, to]);
  // Beyond its ends, a scale continues its outer segments, so those must not be folds.
  const end = 2 * (times.at(-1) ?? 1);
  const squeeze = scaleLinear([0, ...times, end], [0, ...squeezed, end - removed]);
  return { folds, squeeze, stretch: squeeze.invert };
}
