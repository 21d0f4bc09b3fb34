/**
 * Secrets and configs that a service gets as files: short `db-password`, long `source=db-password,target=pw,mode=0400`.
 * Source: `cli: opts/swarmopts/secret.go`, `config.go`; errors checked against the real client.
 */

import type { FileTarget } from '../../docker/engine-api.ts';
import { parseUint } from '../../lib/go-template/go-strconv.ts';
import { orThrow, ParseError, type ParseResult, tryParse } from '../../lib/go-template/parse-result.ts';
import { parseCsv } from './csv.ts';
import { cut } from './cut.ts';

/** A named secret or config and the file it becomes. */
export interface FileReference {
  source: string;
  file: FileTarget;
}

/** Reads one `--secret` or `--config`. */
export function parseFileReference(text: string, kind: 'secret' | 'config'): ParseResult<FileReference> {
  return tryParse(() => {
    const fields = orThrow(parseCsv(text));
    const reference: FileReference = { source: '', file: { Name: '', UID: '0', GID: '0', Mode: 0o444 } };
    const first = fields[0]!;
    if (fields.length === 1 && !first.includes('=')) return { source: first, file: { ...reference.file, Name: first } };
    for (const field of fields) setField(reference, field, kind);
    if (reference.source === '') throw new ParseError('source is required');
    reference.file.Name ||= reference.source;
    return reference;
  });
}

function setField(reference: FileReference, field: string, kind: string): void {
  const { head, rest: value } = cut(field, '=');
  if (value === null || head === '') throw new ParseError(`invalid field '${field}' must be a key=value pair`);
  const key = head.toLowerCase();
  if (key === 'source' || key === 'src') reference.source = value;
  else if (key === 'target') reference.file.Name = value;
  else if (key === 'uid') reference.file.UID = value;
  else if (key === 'gid') reference.file.GID = value;
  else if (key === 'mode') {
    const mode = parseUint(value, 32);
    if (!mode.ok) throw new ParseError(`invalid mode specified: ${mode.message}`);
    reference.file.Mode = mode.value;
  } else throw new ParseError(`invalid field in ${kind} request: ${head}`);
}
