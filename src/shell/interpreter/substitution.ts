/** Command and process substitution: `$(...)`, `<(...)` and `>(...)`. */
import type { ParsedScript, ProcessSubstitutionPart } from 'unbash';
import { CancelSource } from '../os/cancel.ts';
import { Capture, Pipe, TextInput } from '../os/streams.ts';
import { ExpansionError } from './expansion.ts';
import type { Interpreter } from './interpreter.ts';
import type { Descriptor, Io } from './io.ts';
import { mayFork } from './pace.ts';
import { redirected } from './redirected-command.ts';
import { untilFinished } from './subshell.ts';

/** `$(...)`: what the script prints. */
export async function substitute(shell: Interpreter, script: ParsedScript, io: Io): Promise<string> {
  if (script.errors?.[0]) throw new ExpansionError(`command substitution: syntax error: ${script.errors[0].message}`);
  if (!mayFork(shell, 1)) throw new ExpansionError('fork: retry: Resource temporarily unavailable');
  const stdout = new Capture();
  const child = shell.fork();
  child.at.conditionDepth = 0;
  const soleCommand = script.commands.length === 1 ? script.commands[0]!.command : undefined;
  const isFile =
    soleCommand?.type === 'Command' &&
    !soleCommand.name &&
    soleCommand.redirects[0]?.type === 'Redirect' &&
    soleCommand.redirects[0].operator === '<';
  // Within `$( )` `set -e` does not apply, as in bash outside of its POSIX mode.
  child.state.options.errexit = false;
  shell.substitutionStatus = await untilFinished(child, { ...io, stdout }, (childIo) =>
    // `$(< file)` reads a file.
    isFile
      ? redirected(child, soleCommand.redirects, childIo, (inner) => child.runArguments(['cat'], inner))
      : child.runScript(script, childIo),
  );
  shell.setStatus(shell.substitutionStatus);
  return stdout.text;
}

/** `<(...)` as an argument: its output gets a path. `>(...)`: what is written to the path is its input. */
export async function startProcess(shell: Interpreter, part: ProcessSubstitutionPart, io: Io): Promise<string> {
  const { devices } = shell.services;
  let path: string;
  if (part.operator === '<') {
    const stdout = new Capture();
    await runProcess(shell, scriptOf(part), { ...io, stdin: new TextInput(''), stdout });
    path = devices.addText(stdout.text);
  } else path = devices.addOutput(openProcess(shell, part, io).output!);
  shell.processes.push({ end: () => devices.close(path) });
  return path;
}

/** `< <(...)` and `> >(...)` open a pipe to a concurrent subshell. */
export function openProcess(shell: Interpreter, part: ProcessSubstitutionPart, io: Io): Descriptor {
  const script = scriptOf(part);
  const source = new CancelSource(io.signal);
  const pipe = new Pipe(() => source.abort());
  const inner: Io =
    part.operator === '<'
      ? { ...io, stdin: new TextInput(''), stdout: pipe, signal: source.signal }
      : { ...io, stdin: pipe, signal: source.signal };
  void runProcess(shell, script, inner).then(() => {
    pipe.end();
    source.release();
  });
  const end = part.operator === '<' ? () => pipe.closeReader() : () => pipe.end();
  shell.processes.push({ end });
  return part.operator === '<' ? { input: pipe } : { output: pipe };
}

function scriptOf({ script }: ProcessSubstitutionPart): ParsedScript {
  if (!script || script.errors?.[0]) throw new ExpansionError('process substitution: syntax error');
  return script;
}

function runProcess(shell: Interpreter, script: ParsedScript, io: Io): Promise<number> {
  if (!mayFork(shell, 1)) throw new ExpansionError('fork: retry: Resource temporarily unavailable');
  const child = shell.fork();
  return untilFinished(child, io, (childIo) => child.runScript(script, childIo));
}
