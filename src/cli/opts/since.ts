/**
 * Parses `--since` and `--until`: a duration before now (`42m`), a date, a time, or Unix seconds.
 * Simplified: the error for an invalid date names the layout of a bare date. Go names the layout it tried and the part
 * that failed.
 * Source: `moby: api/types/time/timestamp.go` (`GetTimestamp`).
 */

import { parseDuration } from '../../lib/go-template/go-duration.ts';
import { quote } from '../../lib/go-template/go-strconv.ts';
import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import { epochMilliseconds, nanosecondDigits, partOutOfRange } from './api-times.ts';

/** The time as the API takes it: seconds since the epoch, with nanoseconds where the text has a date. */
export function parseSince(text: string, now: number): ParseResult<string> {
  const duration = parseDuration(text);
  if (text !== '0' && duration.ok) return parsed(String(Math.floor((now - duration.value / 1e6) / 1000)));
  const date = dateToRfc3339(text);
  const part = date === null ? null : partOutOfRange(date);
  if (part !== null) return unparsable(`parsing time ${quote(text)}: ${part} out of range`);
  if (date !== null) {
    const seconds = Math.floor(epochMilliseconds(date) / 1000);
    return parsed(`${seconds}.${nanosecondDigits(date)}`);
  }
  if (text.includes('-')) return unparsable(`parsing time ${quote(text)} as "2006-01-02": cannot parse ${quote(text)}`);
  if (/^[+-]?\d+(\.[+-]?\d+)?$/.test(text)) return parsed(text);
  return unparsable(`failed to parse value as time or duration: ${quote(text)}`);
}

/**
 * Fills in what may be missing: seconds, minutes, hours, the zone.
 * Simplified: the local zone is UTC, as it is in the hosts' shells.
 */
function dateToRfc3339(text: string): string | null {
  const pattern = /^(\d{4}-\d\d-\d\d)(?:T(\d\d)(?::(\d\d)(?::(\d\d(?:\.\d+)?))?)?)?(Z|[+-]\d\d:\d\d)?$/;
  const match = pattern.exec(text);
  if (!match) return null;
  const [, day, hour = '00', minute = '00', second = '00', zone = 'Z'] = match;
  return `${day}T${hour}:${minute}:${second}${zone}`;
}
