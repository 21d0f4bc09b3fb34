/** Formats simulated ("virtual") times and playback rates: `0:56.62`, `1:02:03.4`, `×0.02`. */
import { i18n } from '#i18n';
import type { Micros } from '../../protocol/events.ts';

/** The Unix time in milliseconds at time 0 while times are wall-clock times, and null while they are virtual. */
let wallEpochMs: number | null = null;

/** Makes `timeText` give wall-clock times, as a watched swarm needs, or virtual times again with null. */
export function setWallClock(epochMs: number | null): void {
  wallEpochMs = epochMs;
}

/** Returns the local time of day to the second, after the date if that is not today. */
function wallTimeText(date: Date): string {
  const time = date.toTimeString().slice(0, 8);
  if (date.toDateString() === new Date().toDateString()) return time;
  return `${date.toLocaleDateString(i18n.locale, { dateStyle: 'medium' })} ${time}`;
}

/** Returns minutes and seconds with the given decimals, and hours if there are any. See also `setWallClock`. */
export function timeText(at: Micros, decimals = 2): string {
  if (wallEpochMs !== null) return wallTimeText(new Date(wallEpochMs + at / 1000));
  const unit = 10 ** decimals;
  const units = Math.floor((Math.max(at, 0) / 1e6) * unit + 1e-6);
  const seconds = Math.floor(units / unit);
  const fraction = decimals > 0 ? `.${String(units % unit).padStart(decimals, '0')}` : '';
  const pad = (value: number) => String(value).padStart(2, '0');
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const head = hours > 0 ? `${hours}:${pad(minutes)}` : String(minutes);
  return `${head}:${pad(seconds % 60)}${fraction}`;
}

/** Returns a number with exactly this many decimals, as the page's language writes it. */
export const decimalText = (value: number, decimals: number): string =>
  value.toLocaleString(i18n.locale, { minimumFractionDigits: decimals, maximumFractionDigits: decimals });

/** Returns how many decimals of the clock are readable at this rate. */
export function decimalsFor(rate: number): number {
  if (rate >= 100) return 0;
  if (rate >= 5) return 1;
  if (rate >= 0.02) return 2;
  if (rate >= 0.005) return 3;
  return rate >= 0.0005 ? 4 : 6;
}

/** A rate of virtual time: `×1`, `×0.02`, `×250`. */
export function rateText(rate: number): string {
  if (rate >= 10) return `×${Math.round(rate)}`;
  if (rate >= 1) return `×${Number(rate.toFixed(1))}`;
  return `×${Number(rate.toPrecision(2))}`;
}
