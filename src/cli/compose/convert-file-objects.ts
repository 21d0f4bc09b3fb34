/**
 * Converts a stack's secrets and configs to API specs.
 * Source: `cli: cli/compose/convert/compose.go` (`Secrets`, `Configs`).
 */

import type { SecretSpec } from '../../docker/engine-api.ts';
import { encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { orThrow, type ParseResult, tryParse } from '../../lib/go-template/parse-result.ts';
import { sortedEntries } from '../../lib/sorted-by.ts';
import { sortedRecord } from '../opts/key-value.ts';
import type { LoadContext } from './load-context.ts';
import { scoped, stackLabels } from './namespace.ts';
import type { FileObjectConfig } from './stack-file.ts';

/**
 * Converts the secrets or configs that are not external, sorted by name (Docker's order is random). Only a secret can
 * have a driver.
 */
export function convertFileObjects(
  stack: string,
  objects: ReadonlyMap<string, FileObjectConfig>,
  context: LoadContext,
): ParseResult<SecretSpec[]> {
  const notExternal = sortedEntries(objects).filter(([, { external }]) => !external.external);
  return tryParse(() => notExternal.map(([name, object]) => convertFileObject(stack, name, object, context)));
}

function convertFileObject(stack: string, name: string, object: FileObjectConfig, context: LoadContext): SecretSpec {
  const { driver, driver_opts: options, template_driver: templating } = object;
  const text = driver === '' ? orThrow(context.readFile(object.file)) : '';
  return {
    Name: object.name || scoped(stack, name),
    Labels: stackLabels(stack, object.labels),
    ...(text !== '' && { Data: encodeBase64(utf8Bytes(text)) }),
    ...(driver !== '' && { Driver: { Name: driver, ...(options?.size && { Options: sortedRecord(options) }) } }),
    ...(templating !== '' && { Templating: { Name: templating } }),
  };
}
