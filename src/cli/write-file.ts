/** Writes a command's output to a file. */
import { whyNotWritable } from '../shell/os/memory-files.ts';
import { resolvePath } from '../shell/os/paths.ts';
import type { Process } from '../shell/process.ts';

/** Returns the `strerror` text, or null. */
export function writeTextFile({ cwd, host: { files } }: Process, name: string, text: string): string | null {
  const path = resolvePath(cwd, name);
  const reason = whyNotWritable(files, path);
  if (reason === null) files.write(path, text);
  return reason;
}
