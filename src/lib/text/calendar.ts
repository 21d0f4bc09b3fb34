/** The parts of a timestamp as Go writes them, in UTC, the time zone of all hosts. Source: Go `time.Time.String`. */
import { calendarOf } from './date-format.ts';

/** `2025-07-01 12:00:00 +0000 UTC` */
export function utcText(seconds: number): string {
  return `${dateOf(seconds)} ${clockOf(seconds)} +0000 UTC`;
}

/** `2025-07-01` */
export function dateOf(seconds: number): string {
  const { year, month, day } = calendarOf(seconds * 1000);
  return `${String(year).padStart(4, '0')}-${two(month + 1)}-${two(day)}`;
}

/** `12:00:00` */
export function clockOf(seconds: number): string {
  const time = seconds - Math.floor(seconds / 86_400) * 86_400;
  return `${two(time / 3600)}:${two((time / 60) % 60)}:${two(time % 60)}`;
}

/** The offset of `Z` or `+02:00`. */
export function zoneSeconds(zone: string): number {
  if (zone === 'Z') return 0;
  const seconds = (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(4, 6))) * 60;
  return zone.startsWith('-') ? -seconds : seconds;
}

function two(value: number): string {
  const whole = Math.floor(value);
  return whole < 10 ? `0${whole}` : String(whole);
}
