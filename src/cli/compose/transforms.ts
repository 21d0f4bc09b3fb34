/**
 * Expands the short syntax of stack files: `"8080:80"`, `KEY=value` lists, and commands as one string.
 * Source: `cli: cli/compose/loader/loader.go` (`transform*`).
 */

import { parseDuration } from '../../lib/go-template/go-duration.ts';
import { parseMemoryBytes } from '../../lib/memory-bytes.ts';
import { sortedBy } from '../../lib/sorted-by.ts';
import { type ParseResult, parsed, unparsable } from '../flags/flag.ts';
import { cut } from '../opts/cut.ts';
import { parsePortSpec } from '../opts/port.ts';
import { splitWords } from '../opts/shell-words.ts';
import { parseMountSpec } from './mount-spec.ts';
import type { Transform } from './shape.ts';
import { goText, goTypeName, isMapping, type Mapping, mappingOf, type Value } from './value.ts';

function invalidType(value: Value, what: string): ParseResult<Value> {
  return unparsable(`invalid type ${goTypeName(value)} for ${what}`);
}

/** `30s` as nanoseconds. */
export const durationNanos: Transform = (value) => {
  if (typeof value !== 'string') return invalidType(value, 'duration');
  const nanos = parseDuration(value);
  return nanos.ok ? parsed(BigInt(nanos.value)) : nanos;
};

/** `64M` as bytes. */
export const memoryAmount: Transform = (value) => {
  if (typeof value !== 'string') return parsed(value);
  const amount = parseMemoryBytes(value);
  return amount.ok ? parsed(BigInt(amount.value)) : amount;
};

/** Accepts a list or a single string. */
export const oneText: Transform = (value) => parsed(typeof value === 'string' ? [value] : value);

/** Accepts a list of strings or numbers. */
export const texts: Transform = (value) => parsed(Array.isArray(value) ? value.map(goText) : value);

/** Accepts a list of words, or a string to split as a shell would. */
export const commandWords: Transform = (value) => (typeof value === 'string' ? splitWords(value) : parsed(value));

/** Accepts a command as a list, or a string to run in the container's shell. */
export const healthcheckTest: Transform = (value) => parsed(typeof value === 'string' ? ['CMD-SHELL', value] : value);

/** Converts values to strings. Null becomes the empty string. */
export const textValues: Transform = (value) => {
  if (!isMapping(value)) return invalidType(value, 'map[string]string');
  return parsed(new Map([...value].map(([key, item]) => [key, item === null ? '' : goText(item)] as const)));
};

/** `KEY=value` lists or mappings; a key alone has an empty value. */
export const pairs: Transform = (value) => parsed(keyValues(value, ''));

/** `KEY=value` lists or mappings; a key alone has none. */
export const variables: Transform = (value) => parsed(keyValues(value, null));

function keyValues(value: Value, missing: '' | null): Mapping {
  if (isMapping(value)) return new Map([...value].map(([key, item]) => [key, item === null ? missing : goText(item)]));
  const items = Array.isArray(value) ? value : [];
  return new Map(
    items.map((item) => {
      const { head, rest } = cut(goText(item), '=');
      return [head, rest ?? missing] as const;
    }),
  );
}

/** `host:address` or `host=address` lists, or mappings; addresses lose brackets. */
export const hosts: Transform = (value) => parsed(hostTexts(value).map(withoutBrackets));

function hostTexts(value: Value): string[] {
  if (isMapping(value)) {
    const known = [...value].filter(([, address]) => address !== null);
    return known.map(([host, address]) => `${host}:${asString(address)}`).sort();
  }
  return (Array.isArray(value) ? value : []).flatMap((item) => {
    const line = goText(item);
    const { head, rest } = cut(line, line.includes('=') ? '=' : ':');
    return rest === null ? [] : [`${head}:${rest}`];
  });
}

/** Go's `%s`, which puts an error marker into the result for values that are not strings. */
function asString(value: Value): string {
  return typeof value === 'string' ? value : `%!s(${goTypeName(value)}=${goText(value)})`;
}

function withoutBrackets(entry: string): string {
  const { head, rest } = cut(entry, ':');
  return `${head}:${(rest ?? '').replace(/^\[(.+)\]$/, '$1')}`;
}

/** Expands a `build` given as just its context. */
export const withContext: Transform = (value) =>
  parsed(typeof value === 'string' ? mappingOf({ context: value }) : value);

/** Expands a secret or config given as just its name. */
export const sourceOnly: Transform = (value) =>
  parsed(typeof value === 'string' ? mappingOf({ source: value }) : value);

/** Accepts a list of network names, or a mapping of attachment options. */
export const networkMap: Transform = (value) =>
  parsed(Array.isArray(value) ? new Map(value.map((name) => [goText(name), null])) : value);

/** `external: true`, or the old form with a name. */
export const externalName: Transform = (value) => {
  if (typeof value === 'boolean') return parsed(mappingOf({ external: value }));
  if (!isMapping(value)) return invalidType(value, 'external');
  return parsed(mappingOf({ external: true, name: value.get('name') ?? null }));
};

/** One limit for both, or a pair. */
export const ulimitPair: Transform = (value) => {
  if (typeof value === 'bigint') return parsed(mappingOf({ single: value }));
  return isMapping(value) ? parsed(value) : invalidType(value, 'ulimits');
};

/** `volume:/path:ro`, or the long form. */
export const longMount: Transform = (value) => (typeof value === 'string' ? parseMountSpec(value) : parsed(value));

/** Expands `8080:80`, ranges and numbers to the long syntax. */
export const longPorts: Transform = (value) => {
  if (!Array.isArray(value)) return invalidType(value, 'port');
  const ports: Value[] = [];
  for (const entry of value) {
    if (isMapping(entry)) {
      ports.push(entry);
      continue;
    }
    if (typeof entry !== 'string' && typeof entry !== 'bigint') return invalidType(entry, 'port');
    const spec = parsePortSpec(String(entry));
    if (!spec.ok) return spec;
    // Docker sorts the ports of a range as strings.
    const inOrder = sortedBy(spec.value.ports, ({ TargetPort, Protocol }) => `${TargetPort}/${Protocol}`);
    for (const { PublishMode: mode = '', TargetPort = 0, PublishedPort = 0, Protocol: protocol = '' } of inOrder)
      ports.push(mappingOf({ mode, target: BigInt(TargetPort), published: BigInt(PublishedPort), protocol }));
  }
  return parsed(ports);
};
