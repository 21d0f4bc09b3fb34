/** Reads a command's input from a file or from standard input. */
import { type ParseResult, parsed, unparsable } from '../lib/go-template/parse-result.ts';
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

/** Reads all of standard input. */
export async function readToEnd(process: Process): Promise<string> {
  let text = '';
  for (;;) {
    const piece = await process.stdin.read(process.signal);
    if (piece === null) return text;
    text += piece;
  }
}
