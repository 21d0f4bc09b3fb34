/** Runs the text tools of `lib` in a container, where all input is there from the start. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { echo } from '../../lib/text-tools/echo.ts';
import { expr } from '../../lib/text-tools/expr.ts';
import { grep } from '../../lib/text-tools/grep.ts';
import { head, tail } from '../../lib/text-tools/head-and-tail.ts';
import { cut, nl, paste, rev, tac, uniq, wc } from '../../lib/text-tools/lines.ts';
import { printf } from '../../lib/text-tools/printf.ts';
import { sed } from '../../lib/text-tools/sed.ts';
import { sort } from '../../lib/text-tools/sort.ts';
import {
  finishNow,
  type Tool,
  ToolExit,
  type ToolInput,
  type ToolProcess,
  toolProcess,
} from '../../lib/text-tools/tool.ts';
import { tr } from '../../lib/text-tools/tr.ts';
import { unixMs } from '../servers/http-server.ts';
import { type Command, type Output, Result } from './command.ts';
import { listFolder, readError, readFile } from './file-commands.ts';

const TOOLS = { cut, echo, expr, grep, head, nl, paste, printf, rev, sed, sort, tac, tail, tr, uniq, wc };

export const SHARED_TOOLS: Readonly<Record<string, Command>> = {
  ...Object.fromEntries(Object.entries(TOOLS).map(([name, tool]) => [name, inContainer(name, tool)])),
  egrep: inContainer('grep', grep, '-E'),
  fgrep: inContainer('grep', grep, '-F'),
};

/** A tool cannot pause here, so an endless one (`sed :a;ba`) would stall the simulation. */
const MAX_ROUNDS = 1_000_000;
const MAX_OUTPUT = 2 ** 24;

class TooLongError extends Error {}

function inContainer(name: string, tool: Tool, ...options: string[]): Command {
  return (context, args, stdin) => {
    const result = new Result();
    try {
      const steps = tool(processOf(context, name, [...options, ...args], stdin, result));
      const status = typeof steps === 'number' ? steps : finishNow(steps);
      result.code ||= status;
    } catch (error) {
      if (error instanceof ToolExit) result.code ||= error.status;
      else if (error instanceof TooLongError) {
        result.code = 1;
        result.notes += `swarmscope: ${name} was stopped, because so long a run is not simulated.\n`;
      } else throw error;
    }
    return result;
  };
}

function processOf(
  context: ProgramContext,
  tool: string,
  args: readonly string[],
  stdin: string,
  result: Result & Pick<Output, 'follows'>,
): ToolProcess {
  const { files } = context;
  const standard = textInput('-', stdin);
  let rounds = 0;
  return toolProcess({
    ...{ name: tool, args, stdin: {}, signal: { aborted: false }, nowMs: unixMs(context.now), isBusybox: true },
    stdout: { write: (text) => (result.out += text), closed: false, terminal: null },
    stderr: { write: (text) => (result.err += text) },
    files: {
      read: (path) => readFile(context, path),
      isDirectory: (path) => files.isFolder(path),
      // A recursive search does not follow symbolic links.
      list: (path) => listFolder(context, path)?.filter((name) => !files.linkAt(`${path}/${name}`)) ?? null,
      write(path, text) {
        const written = files.write(path, text);
        if (!written.ok) result.fail(`${tool}: ${path}: ${written.message}`);
      },
    },
    leniency: { note: (line) => (result.notes += line), anyOption: true },
    *open(operands, onMissing) {
      for (const name of operands.length > 0 ? operands : ['-']) {
        const isStandard = name === '-' || name === '/dev/stdin';
        result.readInput ||= isStandard;
        const text = isStandard ? '' : readFile(context, name);
        if (text !== null) yield isStandard ? standard : textInput(name, text);
        else onMissing(name, files.isKnownFolder(name) ? 'Is a directory' : readError(context, name));
      }
    },
    pace() {
      if (++rounds > MAX_ROUNDS || result.out.length > MAX_OUTPUT) throw new TooLongError();
      return null;
    },
    follow(names) {
      result.follows = names;
    },
  });
}

function textInput(name: string, text: string): ToolInput {
  let at = 0;
  const take = (end: number): string => text.slice(at, (at = end));
  return {
    name,
    text: () => take(text.length),
    lines: {
      next() {
        const line = take(text.indexOf('\n', at) + 1 || text.length);
        return line === '' ? null : { text: line.replace(/\n$/, ''), terminated: line.endsWith('\n') };
      },
      piece: () => take(text.length) || null,
      giveBack: () => undefined,
    },
  };
}
