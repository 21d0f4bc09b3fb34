/**
 * The time range that the lanes show. By default it ends now and grows with the speed. After a zoom, a pan or a look
 * at the past, it stays where it was left until the user returns to now.
 */

import { create } from 'zustand';
import type { Micros } from '../../../protocol/events.ts';
import { spanFor } from '../../views/canvas/time-axis.ts';
import { plainScale, type TimeScale } from './time-scale.ts';

/** The range that the user chose; null means the default. */
export interface TimeWindow {
  end: Micros | null;
  span: Micros | null;
}

/** Whether idle time is collapsed. */
export const useTimeline = create<{ folded: boolean }>()(() => ({ folded: false }));

export const defaultWindow: TimeWindow = { end: null, span: null };

const LEAST_SPAN: Micros = 1000;
const MOST_SPAN: Micros = 24 * 3600 * 1_000_000;
/** A playhead that would leave the range is placed at this share of it. */
const INSIDE = 0.6;

/** The part of the playback state that the range depends on. */
export interface PlaybackState {
  now: Micros;
  /** Null unless an earlier moment is shown. */
  newest: Micros | null;
  rate: number;
}

/** Returns the length of the range. */
export function spanOf(requested: TimeWindow, { rate }: Pick<PlaybackState, 'rate'>): Micros {
  return requested.span ?? spanFor(rate);
}

/** Returns the end and length of the range to show. It always contains the playhead. */
export function shownWindow(
  requested: TimeWindow,
  { now, newest, rate }: PlaybackState,
  { squeeze, stretch }: TimeScale = plainScale,
): { end: Micros; span: Micros } {
  const span = spanOf(requested, { rate });
  const latest = newest ?? now;
  if (newest === null) return { end: latest, span };
  const end = Math.min(requested.end ?? latest, latest);
  const isOutside = now > end || squeeze(now) < squeeze(end) - span;
  return { end: isOutside ? Math.min(latest, stretch(squeeze(now) + span * (1 - INSIDE))) : end, span };
}

/** Zooms by `factor` around the moment `fixed`. */
export function zoomed(
  shown: { end: Micros; span: Micros },
  factor: number,
  fixed: Micros,
  { squeeze, stretch }: TimeScale = plainScale,
): TimeWindow {
  const span = Math.min(MOST_SPAN, Math.max(LEAST_SPAN, shown.span * factor));
  return { span, end: stretch(squeeze(fixed) + (squeeze(shown.end) - squeeze(fixed)) * (span / shown.span)) };
}

/** Pans by `by`. */
export function moved(
  requested: TimeWindow,
  shown: { end: Micros; span: Micros },
  by: Micros,
  { squeeze, stretch }: TimeScale = plainScale,
): TimeWindow {
  return { span: requested.span, end: Math.max(shown.span / 2, stretch(squeeze(shown.end) + by)) };
}
