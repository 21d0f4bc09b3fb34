/**
 * Reads the data of a secret or config from a file or from standard input (`-`).
 * Source: `cli: cli/command/secret/create.go` (`readSecretData`), `cli/command/config/create.go` (`readConfigData`).
 */

import { encodeBase64 } from '../../../lib/base64.ts';
import { bytesOf } from '../../../lib/text/bytes.ts';
import type { Process } from '../../../shell/process.ts';
import { type ParseResult, parsed, unparsable } from '../../flags/flag.ts';
import { readInput } from '../../read-input.ts';

/** The read limit in bytes, which is twice the manager's limit. */
const maxBytes = { secret: 2 * 500 * 1024, config: 2 * 1000 * 1024 };

/** Returns the content as base64, or an error. */
export async function readContent(
  process: Process,
  kind: 'secret' | 'config',
  file: string,
): Promise<ParseResult<string>> {
  if (file === '') return unparsable(`${kind} file is required`);
  const source = file === '-' ? 'STDIN' : file;
  const content = await readInput(process, file);
  if (!content.ok) return unparsable(`error reading from ${source}: ${content.message}`);
  const bytes = bytesOf(content.value).slice(0, maxBytes[kind]);
  if (bytes.length === 0) return unparsable(`error reading from ${source}: data is empty`);
  return parsed(encodeBase64(bytes));
}
