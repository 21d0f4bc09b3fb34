/**
 * Extends a host's `Process` with what tools expect (`lib/text-tools/tool.ts`): files by relative path, opening of
 * operands, and helpers such as `parseOptions` and `complain`. `tool` is the name in front of error messages.
 */
import { toolProcess } from '../../lib/text-tools/tool.ts';
import { resolvePath } from '../os/paths.ts';
import type { Process } from '../process.ts';
import { createPacer } from './pacer.ts';
import { type HostToolProcess, openInputs } from './tool-input.ts';

export function onHost(tool: string, process: Process): HostToolProcess {
  const { stderr, cwd } = process;
  const { files, clock } = process.host;
  return toolProcess({
    ...process,
    name: tool,
    nowMs: clock.now(),
    isBusybox: false,
    files: {
      read: (name) => files.read(resolvePath(cwd, name)),
      write: (name, text) => files.write(resolvePath(cwd, name), text),
      isDirectory: (name) => files.isDirectory(resolvePath(cwd, name)),
      list: (name) => files.list(resolvePath(cwd, name)),
    },
    leniency: { note: (line) => stderr.write(line), anyOption: false },
    open: (operands, onMissing) => openInputs(process, operands, onMissing),
    pace: createPacer(process),
    follow: (names) => follow(process, names),
  });
}

const FOLLOW_MS = 1000;

/** `tail -f`: polls the files and prints what is appended, until Ctrl-C or a closed pipe. */
async function follow(process: Process, names: readonly string[]): Promise<void> {
  const { files, clock } = process.host;
  const paths = names.map((name) => resolvePath(process.cwd, name));
  const lengths = paths.map((path) => files.read(path)?.length ?? 0);
  while (paths.length > 0 && !process.signal.aborted && !process.stdout.closed) {
    await clock.sleep(FOLLOW_MS, process.signal);
    paths.forEach((path, index) => {
      const text = files.read(path) ?? '';
      if (text.length < lengths[index]!) process.stderr.write(`tail: ${names[index]}: file truncated\n`);
      process.stdout.write(text.slice(text.length < lengths[index]! ? 0 : lengths[index]));
      lengths[index] = text.length;
    });
  }
}
