/**
 * Interpolates variables throughout a stack file, and casts the results to numbers and booleans where the schema
 * requires them.
 * Source: `cli: cli/compose/interpolation/interpolation.go`, `cli/compose/loader/interpolate.go`.
 */

import type { FieldKind } from '../../docker/service-fields.ts';
import { parseFloat64, quote } from '../../lib/go-template/go-strconv.ts';
import { ParseError, type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import { parseDecimalInt } from '../opts/go-number.ts';
import { castKeys } from './field-keys.ts';
import { type Lookup, substitute } from './substitute.ts';
import { isMapping, type Mapping, type Value } from './value.ts';

type Cast = (text: string) => ParseResult<Value>;

/** The interpolation rules that differ between `docker stack` and `docker compose`. */
export interface Interpolation {
  /** Paths whose strings are cast to other types. `*` matches any key and `[]` any item. */
  casts: readonly (readonly [path: string, cast: Cast])[];
  /** True to cast every string at those paths, false to cast only those that contained variables. */
  castsAll: boolean;
  substitute(text: string, lookup: Lookup): ParseResult<string>;
  /** Formats the error for the string at a path. */
  diagnostic(path: string, message: string): string;
}

const FIELD_CASTS: Partial<Record<FieldKind, Cast>> = {
  bool: toBoolean,
  int: toInt,
  uint: toInt,
  count: toInt,
  ratio: toFloat,
};

const casts: Interpolation['casts'] = [
  ...castKeys.flatMap(([path, kind]) =>
    FIELD_CASTS[kind] ? [[`services.*.${path}`, FIELD_CASTS[kind]] as const] : [],
  ),
  ['services.*.configs.[].mode', toInt],
  ['services.*.secrets.[].mode', toInt],
  ['services.*.healthcheck.disable', toBoolean],
  ['services.*.deploy.replicas', toInt],
  ['services.*.ports.[].target', toInt],
  ['services.*.ports.[].published', toInt],
  ['services.*.ulimits.*', toInt],
  ['services.*.ulimits.*.hard', toInt],
  ['services.*.ulimits.*.soft', toInt],
  ['services.*.privileged', toBoolean],
  ['services.*.oom_score_adj', toInt],
  ['services.*.stdin_open', toBoolean],
  ['services.*.volumes.[].read_only', toBoolean],
  ['services.*.volumes.[].volume.nocopy', toBoolean],
  ['networks.*.external', toBoolean],
  ['networks.*.internal', toBoolean],
  ['networks.*.attachable', toBoolean],
  ['volumes.*.external', toBoolean],
  ['secrets.*.external', toBoolean],
  ['configs.*.external', toBoolean],
];

/** The rules of `docker stack`. */
const stackInterpolation: Interpolation = {
  casts,
  castsAll: false,
  substitute,
  diagnostic: (path, message) =>
    `invalid interpolation format for ${path}: ${quote(message)}; you may need to escape any $ with another $`,
};

/** Returns the interpolated file. Throws a `ParseError` that names the path of the first value that fails. */
export function interpolate(config: Mapping, lookup: Lookup, rules: Interpolation = stackInterpolation): Mapping {
  const fillMapping = (mapping: Mapping, prefix: string): Mapping =>
    new Map([...mapping].map(([key, value]) => [key, fill(value, prefix + key)]));
  const fill = (value: Value, path: string): Value => {
    if (typeof value === 'string') return interpolateText(value, path, lookup, rules);
    if (Array.isArray(value)) return value.map((item) => fill(item, `${path}.[]`));
    return isMapping(value) ? fillMapping(value, `${path}.`) : value;
  };
  return fillMapping(config, '');
}

function interpolateText(text: string, path: string, lookup: Lookup, rules: Interpolation): Value {
  const filled = rules.substitute(text, lookup);
  if (!filled.ok) throw new ParseError(rules.diagnostic(path, filled.message));
  const cast = rules.castsAll || filled.value !== text ? castFor(path, rules) : undefined;
  const result = cast ? cast(filled.value) : filled;
  if (result.ok) return result.value;
  throw new ParseError(`error while interpolating ${path}: failed to cast to expected type: ${result.message}`);
}

function castFor(path: string, rules: Interpolation): Cast | undefined {
  const parts = path.split('.');
  return rules.casts.find(([pattern]) => {
    const wanted = pattern.split('.');
    return wanted.length === parts.length && wanted.every((part, at) => part === '*' || part === parts[at]);
  })?.[1];
}

/** `strconv.Atoi`. */
export function toInt(text: string): ParseResult<Value> {
  const value = parseDecimalInt(text);
  if (value.ok) return parsed(BigInt(text.replace('+', '')));
  return unparsable(value.message.replace('strconv.ParseInt', 'strconv.Atoi'));
}

export function toFloat(text: string): ParseResult<Value> {
  return parseFloat64(text);
}

export function toBoolean(text: string): ParseResult<Value> {
  if (/^(y|yes|true|on)$/i.test(text)) return parsed(true);
  if (/^(n|no|false|off)$/i.test(text)) return parsed(false);
  return unparsable(`invalid boolean: ${text}`);
}
