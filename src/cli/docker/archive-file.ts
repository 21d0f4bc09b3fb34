/**
 * Reads and writes archive files for `save -o`, `export > x.tar` and `load -i`, and collects files for archives.
 * Source: `cli: cli/command/utils.go`.
 */

import type { ArchiveEntry } from '../../lib/archive.ts';
import { type Archive, isArchive } from '../../lib/archive.ts';
import { utf8Bytes } from '../../lib/base64.ts';
import { archiveOfText, tarText } from '../../lib/tar-text.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import type { FileSystem } from '../../shell/process.ts';
import { type ParseResult, parsed, unparsable } from '../flags/flag.ts';
import { readInput } from '../read-input.ts';
import { writeTextFile } from '../write-file.ts';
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
  writeTextFile(context.process, output, text);
}

/** Reads from a file, or from standard input for `-` and ''. Returns null if the content is not an archive. */
export async function readArchive({ process }: CommandContext, source: string): Promise<ParseResult<Archive | null>> {
  const text = await readInput(process, source || '-');
  return text.ok ? parsed(archiveOfText(text.value)) : unparsable(text.message);
}

/** Lists a file, or a directory and all below it, under `name`. An empty name leaves the directory itself out. */
export function entriesOf(
  files: FileSystem,
  path: string,
  name: string,
  skipped: readonly string[] = [],
): ArchiveEntry[] {
  const text = files.read(path);
  if (text !== null) return [{ path: name, text, mode: 0o644 }];
  const below = (files.list(path) ?? []).flatMap((child) => {
    const inner = name === '' ? child : `${name}/${child}`;
    return skipped.includes(inner) ? [] : entriesOf(files, `${path === '/' ? '' : path}/${child}`, inner, skipped);
  });
  return name === '' ? below : [{ path: name, text: null, mode: 0o755 }, ...below];
}

/** Returns the size of the tar archive: 512-byte blocks, plus two empty ones at the end. */
export function archiveBytes(entries: readonly ArchiveEntry[]): number {
  const blocks = entries.map(({ text }) => 1 + Math.ceil(utf8Bytes(text ?? '').length / 512));
  return 512 * (2 + blocks.reduce((sum, count) => sum + count, 0));
}
