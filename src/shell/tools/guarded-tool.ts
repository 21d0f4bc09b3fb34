/**
 * Runs a tool such as `ls` or `grep` on a host, with two checks that keep gaps in the simulation from giving wrong
 * answers. It rejects options that the tool would silently ignore. If the tool fails and an argument names a system
 * file that is not simulated, it adds a note that a real host may have that file.
 */
import { parseOptions } from '../../lib/text/getopt.ts';
import { finishLater, type Steps, type Tool, ToolExit } from '../../lib/text-tools/tool.ts';
import { systemPathNote } from '../os/missing-commands.ts';
import { resolvePath } from '../os/paths.ts';
import type { Process } from '../process.ts';
import { onHost } from './on-host.ts';
import { fail, type HostTool } from './tool-input.ts';

/** The options of the tools that do not use the option parser. Without this, they would ignore the others. */
const OWN_OPTIONS: Readonly<Record<string, RegExp>> = {
  bc: /^-[lq]+$/,
  clear: /^-x$/,
  cmp: /^-s$/,
  envsubst: /^(-v|--variables)$/,
  getconf: /^-a$/,
  nproc: /^--all$/,
  readlink: /^-[fem]$/,
  seq: /^(-w$|-[fs\d.]|--(format|separator|equal-width))/,
  sync: /^-[df]$/,
  tty: /^-s$/,
  uptime: /^(-[sp]|--since|--pretty)$/,
  ...Object.fromEntries('cksum dirname factor rev sleep tsort whoami yes'.split(' ').map((name) => [name, /^$/])),
};

export async function runGuarded(name: string, tool: HostTool | Tool, process: Process): Promise<number> {
  const { args, cwd, host, stderr } = process;
  const allowedOptions = OWN_OPTIONS[name];
  const optionWords = args.slice(0, args.includes('--') ? args.indexOf('--') : undefined);
  const isValue = (index: number): boolean => name === 'seq' && /^-[fs]$/.test(args[index - 1] ?? '');
  const unknownOption =
    allowedOptions &&
    optionWords.find((word, index) => /^-./.test(word) && !allowedOptions.test(word) && !isValue(index));
  // A parser that knows no options supplies the usual error message.
  const rejection = unknownOption ? parseOptions(name, [unknownOption], { short: '' }) : null;
  if (rejection?.ok === false) return fail(process, name, rejection.error.message);
  // These tools do not understand `--` either, so it is removed.
  const toolArgs = allowedOptions && optionWords.length < args.length ? args.toSpliced(optionWords.length, 1) : args;
  let status: number;
  try {
    const running = tool(onHost(name, { ...process, args: toolArgs }));
    status = await (running instanceof Promise ? running : finish(running));
  } catch (error) {
    if (!(error instanceof ToolExit)) throw error;
    status = error.status;
  }
  if (status === 0) return 0;
  const notes = args.map((word) => systemPathNote(host.files, resolvePath(cwd, word)));
  stderr.write(notes.find((note) => note !== '') ?? '');
  return status;
}

/** Runs a text tool of `lib` to its end. */
async function finish(steps: Steps<number> | number): Promise<number> {
  return typeof steps === 'number' ? steps : await finishLater(steps);
}
