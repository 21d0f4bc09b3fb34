/**
 * Types and helpers for a container's commands that finish at once, such as `ls` or `cat`. A `Command` takes arguments
 * and all of stdin, and returns an `Output`. A note is a `swarmscope:` line that tells the user what is not simulated.
 *
 * A command declares the options that it models. Any other is ignored with a note, and a use that cannot be modelled
 * succeeds with a note, so that no start-up script or health check fails for a gap in the simulator.
 */

import { carriedList } from '../../engine/runtime/container.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { type OptionSpec, type ParsedOptions, parseOptions } from '../../lib/text/getopt.ts';
import type { CommandFact } from '../../protocol/command-report.ts';

export interface Output {
  code: number;
  out: string;
  err: string;
  /** Lines that begin with `swarmscope:`. They bypass redirections, so that `2>/dev/null` cannot hide them. */
  notes?: string;
  fact?: CommandFact;
  /** True if the command consumed its stdin. */
  readInput?: boolean;
  /** The files that `tail -f` goes on to watch. */
  follows?: readonly string[];
}

/** `name` is the name under which it was called. */
export type Command = (context: ProgramContext, args: readonly string[], stdin: string, name: string) => Output;

export const good = (out = ''): Output => ({ code: 0, out, err: '' });
export const bad = (message: string, code = 1): Output => ({ code, out: '', err: `${message}\n` });

export function skipped(what: string): Output {
  return { ...good(), fact: 'skipped', notes: `swarmscope: ${what} is not simulated, and is assumed to succeed.\n` };
}

export function noteIgnored(context: ProgramContext, what: string): void {
  context.log('stderr', `swarmscope: ${what} is not simulated, and is ignored.`);
}

/** The result of a change that needs a capability: refused, unless the container may have been given it. */
export function privileged({ config }: ProgramContext, what: string, refusal: Output): Output {
  return config.carried?.Privileged === true || carriedList(config, 'CapAdd').length > 0 ? skipped(what) : refusal;
}

/** Creates a command with these options, in getopt's notation, and at least `operands` operands. */
export function declared(
  spec: string | (OptionSpec & { operands?: number }),
  run: (context: ProgramContext, options: ParsedOptions, stdin: string) => Output,
): Command {
  const fullSpec = typeof spec === 'string' ? { short: spec, operands: 0 } : spec;
  return (context, args, stdin, name) => {
    if (args.includes('--help') || args.includes('--version')) return skipped(`${name} ${args.join(' ')}`);
    let notes = '';
    const parsed = parseOptions(name, args, fullSpec, { note: (line) => (notes += line), anyOption: true });
    if (!parsed.ok) return bad(`${name}: ${parsed.error.message}`);
    const lacksOperands = parsed.options.operands.length < (fullSpec.operands ?? 0);
    const output = lacksOperands ? bad(`${name}: missing operand`) : run(context, parsed.options, stdin);
    return { ...output, notes: notes + (output.notes ?? '') };
  };
}

/** Collects a command's output. Any error makes it fail. */
export class Result implements Output {
  code = 0;
  out = '';
  err = '';
  notes = '';
  readInput = false;
  fact?: CommandFact;

  skip(what: string): void {
    this.notes += skipped(what).notes;
    this.fact = 'skipped';
  }

  fail(line: string): void {
    this.code = 1;
    this.err += `${line}\n`;
  }
}
