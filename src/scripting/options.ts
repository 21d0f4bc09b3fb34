import { quoted } from '../protocol/fault-checks.ts';
import { isRecord } from '../protocol/is-record.ts';
import { isValidSpeed, MAX_SPEED, MIN_SPEED } from '../protocol/speed.ts';

/** Throws a `TypeError` unless `options` is absent or an object with only the known keys. */
export function checkOptions(call: string, options: unknown, known: readonly string[]): void {
  if (options === undefined) return;
  const choice = known.length > 0 ? `the options are ${known.join(', ')}` : 'there are no options';
  if (!isRecord(options)) throw new TypeError(`${call}: expected options, not ${quoted(options)}; ${choice}`);
  const unknown = Object.keys(options).find((key) => !known.includes(key));
  if (unknown !== undefined) throw new TypeError(`${call}: unknown option ${quoted(unknown)}; ${choice}`);
}

export function checkSeconds(name: string, seconds: unknown): void {
  if (seconds !== undefined && !(Number.isFinite(seconds) && Number(seconds) >= 0))
    throw new TypeError(`${name} must be a number of virtual seconds, not ${quoted(seconds)}`);
}

export function checkSpeed(rate: unknown): void {
  if (!isValidSpeed(rate))
    throw new TypeError(`The speed must be a number from ${MIN_SPEED} to ${MAX_SPEED}, not ${quoted(rate)}.`);
}
