/**
 * Interpolates variables throughout a stack file, and casts the results to numbers and booleans where the schema
 * requires them.
 * Source: `cli: cli/compose/interpolation/interpolation.go`, `cli/compose/loader/interpolate.go`.
 */

import { parseFloat64, quote } from '../../lib/go-template/go-strconv.ts';
import { type ParseResult, parsed, unparsable } from '../flags/flag.ts';
import { parseDecimalInt } from '../opts/go-number.ts';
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

const casts: Interpolation['casts'] = [
  ['services.*.configs.[].mode', toInt],
  ['services.*.secrets.[].mode', toInt],
  ['services.*.healthcheck.retries', toInt],
  ['services.*.healthcheck.disable', toBoolean],
  ['services.*.deploy.replicas', toInt],
  ['services.*.deploy.update_config.parallelism', toInt],
  ['services.*.deploy.update_config.max_failure_ratio', toFloat],
  ['services.*.deploy.rollback_config.parallelism', toInt],
  ['services.*.deploy.rollback_config.max_failure_ratio', toFloat],
  ['services.*.deploy.restart_policy.max_attempts', toInt],
  ['services.*.deploy.placement.max_replicas_per_node', toInt],
  ['services.*.ports.[].target', toInt],
  ['services.*.ports.[].published', toInt],
  ['services.*.ulimits.*', toInt],
  ['services.*.ulimits.*.hard', toInt],
  ['services.*.ulimits.*.soft', toInt],
  ['services.*.privileged', toBoolean],
  ['services.*.oom_score_adj', toInt],
  ['services.*.read_only', toBoolean],
  ['services.*.stdin_open', toBoolean],
  ['services.*.tty', toBoolean],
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
const ofStacks: Interpolation = {
  casts,
  castsAll: false,
  substitute,
  diagnostic: (path, message) =>
    `invalid interpolation format for ${path}: ${quote(message)}; you may need to escape any $ with another $`,
};

/** Returns the interpolated file. An error names the path of the first value that fails. */
export function interpolate(config: Mapping, lookup: Lookup, way: Interpolation = ofStacks): ParseResult<Mapping> {
  const result = new Map<string, Value>();
  for (const [key, value] of config) {
    const filled = interpolateValue(value, key, lookup, way);
    if (!filled.ok) return filled;
    result.set(key, filled.value);
  }
  return parsed(result);
}

function interpolateValue(value: Value, path: string, lookup: Lookup, way: Interpolation): ParseResult<Value> {
  if (typeof value === 'string') return interpolateText(value, path, lookup, way);
  if (Array.isArray(value)) {
    const items: Value[] = [];
    for (const item of value) {
      const filled = interpolateValue(item, `${path}.[]`, lookup, way);
      if (!filled.ok) return filled;
      items.push(filled.value);
    }
    return parsed(items);
  }
  if (!isMapping(value)) return parsed(value);
  const entries = new Map<string, Value>();
  for (const [key, item] of value) {
    const filled = interpolateValue(item, `${path}.${key}`, lookup, way);
    if (!filled.ok) return filled;
    entries.set(key, filled.value);
  }
  return parsed(entries);
}

function interpolateText(text: string, path: string, lookup: Lookup, way: Interpolation): ParseResult<Value> {
  const filled = way.substitute(text, lookup);
  if (!filled.ok) return unparsable(way.diagnostic(path, filled.message));
  const cast = way.castsAll || filled.value !== text ? castFor(path, way) : undefined;
  if (!cast) return filled;
  const value = cast(filled.value);
  if (value.ok) return value;
  return unparsable(`error while interpolating ${path}: failed to cast to expected type: ${value.message}`);
}

function castFor(path: string, way: Interpolation): Cast | undefined {
  const parts = path.split('.');
  return way.casts.find(([pattern]) => {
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
