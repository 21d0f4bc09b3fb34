/**
 * Loads stack files: validates them, interpolates variables, expands short syntax, resolves paths and env files, and
 * merges the files.
 * Source: `cli: cli/compose/loader/loader.go`, `cli/compose/schema/schema.go`.
 */

import { ParseError, type ParseResult, tryParse } from '../../lib/go-template/parse-result.ts';
import { sortedEntries } from '../../lib/sorted-by.ts';
import { validateBlocks } from './behaviour-block.ts';
import { interpolate } from './interpolate.ts';
import { extrasOf, type LoadContext, type SourceFile } from './load-context.ts';
import { loadObjects } from './load-objects.ts';
import { loadService } from './load-service.ts';
import { forbiddenProperties } from './property-notes.ts';
import { newestVersion, rulesFor } from './schema.ts';
import { type StackFile, stackShape } from './stack-file.ts';
import { validate } from './validate.ts';
import { goText, isMapping, isNonStringKeyMapping, type Mapping, mappingAt, type Value } from './value.ts';

export interface LoadOptions {
  skipInterpolation?: boolean;
}

/** Returns the merged files. An error's message is complete, except that forbidden properties are listed separately. */
export function loadStackFiles(
  files: readonly SourceFile[],
  context: LoadContext,
  options: LoadOptions = {},
): ParseResult<StackFile> {
  const version = versionOf(files[0]!.config);
  return tryParse(() => files.map((file) => loadStackFile(file, version, context, options)).reduce(mergeFiles));
}

/** Returns the file's version. `3` or a missing version means the newest. */
function versionOf(config: Mapping): string {
  const version = config.get('version');
  const text = version === undefined ? '' : goText(version);
  return text === '' || text === '3' ? newestVersion : text;
}

function loadStackFile(
  { config, text }: SourceFile,
  version: string,
  context: LoadContext,
  { skipInterpolation = false }: LoadOptions,
): StackFile {
  const fileVersion = versionOf(config);
  if (fileVersion !== version)
    throw new ParseError(`version mismatched between two composefiles : ${version} and ${fileVersion}`);
  if (forbiddenProperties([config]).size > 0) throw new ParseError('Configuration contains forbidden properties');
  const interpolated = skipInterpolation ? (emptyListsAsNull(config) as Mapping) : interpolate(config, context.lookup);
  const rules = rulesFor(version);
  if (!rules) throw new ParseError(`unsupported Compose file version: ${version}`);
  const problem =
    jsonProblem(interpolated) ??
    validate(rules, interpolated) ??
    (skipInterpolation ? null : validateBlocks(interpolated, context.warn, text));
  if (problem !== null) throw new ParseError(problem);
  // Docker iterates over Go maps, so it may report any one of several errors. Here they are in the order of the names.
  const definitions = sortedEntries(mappingAt(interpolated, 'services'));
  const services = new Map(definitions.map(([name, service]) => [name, loadService(service as Mapping, context)]));
  return { version, services, ...loadObjects(interpolated, version, context), extras: extrasOf(interpolated) };
}

/** Docker's parser turns an empty list into null. Only interpolation turns it back into a list. */
function emptyListsAsNull(value: Value): Value {
  if (Array.isArray(value)) return value.length === 0 ? null : value.map(emptyListsAsNull);
  return isMapping(value) ? new Map([...value].map(([key, item]) => [key, emptyListsAsNull(item)])) : value;
}

/** Docker validates the schema on JSON, which cannot represent every YAML document. */
function jsonProblem(value: Value): string | null {
  if (typeof value === 'number' && !Number.isFinite(value)) return `json: unsupported value: ${goText(value)}`;
  if (isNonStringKeyMapping(value)) return 'json: unsupported type: map[interface {}]interface {}';
  const parts = Array.isArray(value) ? value : isMapping(value) ? sortedEntries(value).map(([, item]) => item) : [];
  for (const part of parts) {
    const problem = jsonProblem(part);
    if (problem !== null) return problem;
  }
  return null;
}

function mergeFiles(first: StackFile, second: StackFile): StackFile {
  return { ...stackShape.merge(first, second), extras: first.extras };
}
