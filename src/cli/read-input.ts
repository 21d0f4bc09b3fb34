/** Reads a command's input from a file or from standard input. */
import { type ParseResult, parsed, unparsable } from '../lib/go-template/parse-result.ts';
import { readAll } from '../shell/os/line-reader.ts';
import { resolvePath } from '../shell/os/paths.ts';
import type { Process } from '../shell/process.ts';

/** Reads a file. Errors use the wording of Go's `os` package. */
export function readTextFile(process: Process, file: string): ParseResult<string> {
  const { files } = process.host;
  const path = resolvePath(process.cwd, file);
  if (files.isDirectory(path)) return unparsable(`read ${file}: is a directory`);
  const text = files.read(path);
  return text === null ? unparsable(`open ${file}: no such file or directory`) : parsed(text);
}

/** Reads a file, or all of standard input for `-`. */
export async function readInput(process: Process, file: string): Promise<ParseResult<string>> {
  return file === '-' ? parsed(await readAll(process.stdin, process.signal)) : readTextFile(process, file);
}
