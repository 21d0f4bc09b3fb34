/** Input handling and error reporting for the text tools. An input is a file operand, `-` or standard input. */

import type { ToolInput, ToolProcess } from '../../lib/text-tools/tool.ts';
import { LineReader, readAll } from '../os/line-reader.ts';
import { resolvePath } from '../os/paths.ts';
import { TextInput } from '../os/streams.ts';
import type { Process } from '../process.ts';
import { createPacer } from './pacer.ts';

export { fail, INTERRUPTED } from '../../lib/text-tools/tool.ts';

/** A `Process` plus the helpers that all text tools get, such as `parseOptions`, `inputs` and `complain`. */
export type HostToolProcess = Process & ToolProcess;

/** A tool that only hosts have. Unlike a `Program`, it may end by throwing `ToolExit`, as `process.giveUp` does. */
export type HostTool = (process: HostToolProcess) => Promise<number>;

/**
 * Opens the operands lazily, so that an error appears between the output for the other operands. `onMissing` receives
 * the `strerror` text.
 */
export function* openInputs(
  process: Process,
  operands: readonly string[],
  onMissing: (name: string, reason: string) => void,
): Generator<ToolInput> {
  const pace = createPacer(process);
  for (const name of operands.length > 0 ? operands : ['-']) {
    if (name === '-' || name === '/dev/stdin') {
      const { stdin, signal } = process;
      yield { name: '-', lines: new LineReader(stdin, signal, pace), text: () => readAll(stdin, signal) };
      continue;
    }
    const path = resolvePath(process.cwd, name);
    const text = process.host.files.read(path);
    if (text === null)
      onMissing(name, process.host.files.isDirectory(path) ? 'Is a directory' : 'No such file or directory');
    else yield { name, lines: new LineReader(new TextInput(text), process.signal, pace), text: async () => text };
  }
}

export const ROOT_NOTE = 'everyone has the rights of root here, with or without sudo.';

/** Says that something is not simulated, and returns the status. */
export function note({ stderr }: Pick<Process, 'stderr'>, text: string, status = 0): number {
  stderr.write(`swarmscope: ${text}\n`);
  return status;
}
