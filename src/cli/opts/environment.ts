/**
 * Environment variables of a container: files first, then `--env`, later ones replacing earlier ones of the same name.
 * Source: `cli: cli/command/service/opts.go` (`makeEnv`), `opts/parse.go`.
 */

import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import type { Process } from '../../shell/process.ts';
import { cut } from './cut.ts';
import { parseEnvFile, withInheritedValue } from './key-value.ts';

/** All variables of a new service, none twice. */
export function readEnvironment(
  process: Process,
  files: readonly string[],
  variables: readonly string[],
): ParseResult<string[]> {
  const read = readVariables(process, files, variables);
  return read.ok ? parsed(lastOfEach(read.value)) : read;
}

/** Variables of files and flags, as they come. */
export function readVariables(
  process: Process,
  files: readonly string[],
  variables: readonly string[],
): ParseResult<string[]> {
  const all: string[] = [];
  for (const name of files) {
    const text = process.host.files.read(name.startsWith('/') ? name : `${process.cwd.replace(/\/$/, '')}/${name}`);
    if (text === null) return unparsable(`open ${name}: no such file or directory`);
    const lines = parseEnvFile(name, text, process.env);
    if (!lines.ok) return lines;
    all.push(...lines.value);
  }
  all.push(...variables.map((variable) => withInheritedValue(variable, process.env)));
  return parsed(all);
}

/** As in Docker, a later variable removes earlier ones with the same name, unless they are identical. */
function lastOfEach(variables: string[]): string[] {
  const kept: string[] = [];
  for (const variable of variables) {
    const name = cut(variable, '=').head;
    for (let at = kept.length - 1; at >= 0; at--) {
      if (kept[at] !== variable && kept[at]!.startsWith(`${name}=`)) kept.splice(at, 1);
    }
    kept.push(variable);
  }
  return kept;
}
