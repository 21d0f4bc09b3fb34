/**
 * Reads and writes archive files for `save -o`, `export > x.tar` and `load -i`.
 * Source: `cli: cli/command/utils.go`.
 */
import { type Archive, isArchive } from '../../lib/archive.ts';
import { archiveOfText, tarText } from '../../lib/tar-text.ts';
import { whyNotWritable } from '../../shell/os/memory-files.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { type ParseResult, parsed, unparsable } from '../flags/flag.ts';
import { readTextFile, readToEnd } from '../read-input.ts';
import type { CommandContext } from './command.ts';

/** Checks the output path before any request is sent. Returns the error, or null. */
export function validateOutputPath({ process }: CommandContext, output: string): string | null {
  if (output === '')
    return process.stdout.terminal ? 'cowardly refusing to save to a terminal. Use the -o flag or redirect' : null;
  const path = resolvePath(process.cwd, output);
  const { files } = process.host;
  if (files.isDirectory(path)) return `invalid output path: "${output}" must be a regular file`;
  const parent = output.includes('/') ? parentOf(output) : '.';
  return files.isDirectory(parentOf(path)) ? null : `invalid output path: directory "${parent}" does not exist`;
}

/** Writes it to a file, or to standard output if none is named. */
export function writeArchive(context: CommandContext, output: string, body: unknown): void {
  const text = tarText(isArchive(body) ? body : { entries: [] });
  if (output === '') return context.out(text);
  const path = resolvePath(context.process.cwd, output);
  if (whyNotWritable(context.process.host.files, path) === null) context.process.host.files.write(path, text);
}

/** Reads from a file, or from standard input for `-` and ''. Returns null if the content is not an archive. */
export async function readArchive({ process }: CommandContext, source: string): Promise<ParseResult<Archive | null>> {
  const text = source === '' || source === '-' ? parsed(await readToEnd(process)) : readTextFile(process, source);
  return text.ok ? parsed(archiveOfText(text.value)) : unparsable(text.message);
}
