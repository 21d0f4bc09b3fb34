/**
 * `awk`: rules over records and fields, with variables, arrays, functions, `getline` and output into files and commands.
 * Source: POSIX awk; of gawk's functions `gensub strftime systime and or xor lshift rshift compl asort asorti`.
 * Simplified: `for (k in a)` goes in order of insertion.
 */

import { TooCostlyError } from '../../../lib/regex/pattern.ts';
import { type HostTool, type HostToolProcess, INTERRUPTED } from '../tool-input.ts';
import { AwkMachine } from './machine.ts';
import { AwkError, compileAwk } from './parser.ts';

export const awk: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'F:v:f:',
    long: { 'field-separator': 'F', assign: 'v', file: 'f' },
    stopAtOperand: true,
    errorStatus: 2,
  });
  const operands = [...options.operands];
  try {
    const program = compileAwk(sourceOf(process, options.values('f'), operands));
    const machine = new AwkMachine(process, program, operands);
    const separator = options.value('F');
    if (separator !== null) machine.setVariable('FS', separator === 't' ? '\t' : unescapeText(separator));
    for (const assignment of options.values('v')) {
      const at = assignment.indexOf('=');
      if (at < 1) return process.complain(`improper assignment: -v ${assignment}`, 2);
      machine.setVariable(assignment.slice(0, at), unescapeText(assignment.slice(at + 1)));
    }
    const status = await machine.run();
    return process.signal.aborted ? INTERRUPTED : status;
  } catch (error) {
    if (error instanceof TooCostlyError) return process.complain('regular expression: memory exhausted', 2);
    if (!(error instanceof AwkError)) throw error;
    return process.complain(error.message, 2);
  }
};

/** Returns the program's source from its files, or else takes the first operand. */
function sourceOf(process: HostToolProcess, files: readonly string[], operands: string[]): string {
  if (files.length === 0) {
    const source = operands.shift();
    if (source !== undefined) return source;
    process.stderr.write('usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]\n');
    return process.exit(2);
  }
  const read = (file: string): string =>
    process.files.read(file) ?? process.giveUp(`cannot open ${file} (No such file or directory)`, 2);
  return files.map(read).join('\n');
}

function unescapeText(text: string): string {
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\', '"': '"' };
  return text.replace(/\\(.)/gs, (all, char: string) => escapes[char] ?? all);
}
