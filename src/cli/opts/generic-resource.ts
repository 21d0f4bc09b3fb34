/**
 * Generic (user-defined) resources such as `gpu=2`.
 * Source: `cli: cli/command/service/generic_resource_opts.go`, `swarmkit: api/genericresource/parse.go`.
 */

import type { GenericResource } from '../../docker/engine-api.ts';
import { orThrow, type ParseResult, parsed, tryParse, unparsable } from '../../lib/go-template/parse-result.ts';
import { cut } from './cut.ts';
import { parseDecimalInt } from './go-number.ts';

/** The check made while parsing the flag. The rest is validated when the spec is built. */
export function checkGenericResource(text: string): ParseResult<string> {
  if (text.includes('=')) return parsed(text);
  return unparsable(`invalid generic-resource format \`${text}\` expected \`name=value\``);
}

const MALFORMED = 'invalid generic resource specification: could not parse GenericResource:';

/** Reads all that were given; services can ask only for counts, once for each kind. */
export function parseGenericResources(texts: string[]): ParseResult<GenericResource[]> {
  const valuesOf = new Map<string, string[]>();
  for (const text of texts) {
    const { head: kind, rest } = cut(text, '=');
    if (rest === null || rest.includes('='))
      return unparsable(`${MALFORMED} incorrect term ${text}, missing '=' or malformed expression`);
    valuesOf.set(kind.trim(), [...(valuesOf.get(kind.trim()) ?? []), rest.trim()]);
  }
  return tryParse(() => [...valuesOf].map(([kind, values]) => orThrow(resourceOf(kind, values))));
}

function resourceOf(kind: string, values: readonly string[]): ParseResult<GenericResource> {
  const [value = ''] = values;
  const counts = values.map(parseDecimalInt);
  if (counts.every(({ ok }) => !ok))
    return unparsable(
      `invalid generic-resource request \`${kind}=${value}\`, Named Generic Resources is not supported for service create or update`,
    );
  const [count] = counts;
  if (!count?.ok || values.length > 1)
    return unparsable(`${MALFORMED} mixed discrete and named resources in expression '${kind}=[${values.join(' ')}]'`);
  if (count.value < 0) return unparsable(`${MALFORMED} cannot ask for negative resource ${kind}`);
  return parsed({ DiscreteResourceSpec: { Kind: kind, Value: count.value } });
}
