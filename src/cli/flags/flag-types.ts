/**
 * The common flag types: booleans, strings, numbers, lists, maps and `--filter`. Help shows their type names and
 * defaults as pflag and docker do (`string`, `uint`, `list`, `filter`, `map`).
 * Source: `spf13/pflag: bool.go, string.go, uint.go, int.go, string_array.go, string_slice.go`, `docker/cli:
 * opts/opts.go`.
 */

import { formatDuration, parseDuration } from '../../lib/go-template/go-duration.ts';
import { parseBool, parseInteger, parseUint, quote } from '../../lib/go-template/go-strconv.ts';
import { cut } from '../opts/cut.ts';
import { type Flag, type FlagOptions, listFlag, type Parse, parsed, unparsable, valueFlag } from './flag.ts';

/** A switch: `--quiet`, `--quiet=false`. */
export function boolFlag(options: FlagOptions<boolean>): Flag<boolean> {
  return { noValueText: 'true', ...scalarFlag(options, '', false, parseBool) };
}

/** A string. */
export function stringFlag(options: FlagOptions<string>): Flag<string> {
  return scalarFlag<string>(options, 'string', '', parsed, quote);
}

/** A signed 64-bit integer. */
export function intFlag(options: FlagOptions<number>): Flag<number> {
  return scalarFlag(options, 'int', 0, parseInteger);
}

/** An unsigned 64-bit integer. */
export function uintFlag(options: FlagOptions<number>): Flag<number> {
  return scalarFlag(options, 'uint', 0, parseUint);
}

/** An unsigned 32-bit integer. */
export function uint32Flag(options: FlagOptions<number>): Flag<number> {
  return scalarFlag(options, 'uint32', 0, (text) => parseUint(text, 32));
}

/** An unsigned integer that is null instead of 0 when absent (`--replicas`). */
export function optionalUintFlag(options: FlagOptions<number | null>): Flag<number | null> {
  return valueFlag<number | null>({ default: null, ...options, valueWord: 'uint', parse: parseUint });
}

/** A list with one string per occurrence. Commas are not separators. */
export function stringListFlag(
  options: FlagOptions<readonly string[]> & { valueWord?: string },
): Flag<readonly string[]> {
  return listFlag({ ...options, parse: parsed });
}

/** Texts separated by commas, in one or several occurrences (pflag's `strings`). */
export function commaListFlag(options: FlagOptions<readonly string[]>): Flag<readonly string[]> {
  return {
    valueWord: 'strings',
    defaultText: '',
    default: [],
    ...options,
    accept: (text, previous) => parsed([...(previous ?? []), ...text.split(',')]),
  };
}

/** `name=value` pairs; a name alone has an empty value, a later pair replaces an earlier one (docker's `map`). */
export function mapFlag(
  options: FlagOptions<Readonly<Record<string, string>>>,
): Flag<Readonly<Record<string, string>>> {
  return {
    valueWord: 'map',
    defaultText: 'map[]',
    default: {},
    ...options,
    accept(text, previous) {
      const { head: name, rest: value } = cut(text, '=');
      return parsed({ ...previous, [name]: value ?? '' });
    },
  };
}

/** Conditions of `--filter`: for each key the values given, in order. */
export type Filters = Readonly<Record<string, readonly string[]>>;

/** `--filter name=value`, repeatable. */
export function filterFlag(options: Partial<FlagOptions<Filters>> = {}): Flag<Filters> {
  return {
    name: 'filter',
    shorthand: 'f',
    valueWord: 'filter',
    description: 'Show only what meets the conditions given',
    defaultText: '',
    default: {},
    ...options,
    accept(text, previous) {
      if (text === '') return parsed(previous ?? {});
      const { head: name, rest: value } = cut(text, '=');
      if (value === null) return unparsable('bad format of filter (expected name=value)');
      const key = name.trim().toLowerCase();
      const values = previous?.[key] ?? [];
      return parsed({ ...previous, [key]: values.includes(value.trim()) ? values : [...values, value.trim()] });
    },
  };
}

/** A duration, in nanoseconds. */
export function durationFlag(options: FlagOptions<number>): Flag<number> {
  return scalarFlag(options, 'duration', 0, parseDuration, formatDuration);
}

/** A flag that defaults to its type's `zero` unless the options give a default. Help omits a default of `zero`. */
function scalarFlag<T>(
  options: FlagOptions<T>,
  valueWord: string,
  zero: T,
  parse: Parse<T>,
  show: (value: T) => string = String,
): Flag<T> {
  const defaultValue = options.default ?? zero;
  return valueFlag({
    defaultText: defaultValue === zero ? '' : show(defaultValue),
    ...options,
    default: defaultValue,
    valueWord,
    parse,
  });
}
