/**
 * Pipes and redirections of a container's shell.
 *
 * Simplified: the commands of a pipeline run one after the other, and only descriptors 0, 1 and 2 exist.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { noteIgnored } from './command.ts';
import { isUnsimulatedFile, readError, readFile } from './file-commands.ts';
import { expandText } from './shell-expansion.ts';
import { isDash, ShellError, type ShellState, type Sink, type Streams, topFrame } from './shell-state.ts';
import type { Command, Redirection } from './shell-syntax.ts';

/** Returns a command's streams and creates its output files. Prints an error and returns null if that fails. */
export function openStreams(context: ProgramContext, state: ShellState, command: Command): Streams | null {
  const frame = topFrame(state);
  const streams: Streams = { stdout: frame.stdout, stderr: frame.stderr, input: null };
  if (command.fromPipe) streams.input = frame.buffers.pipe ?? '';
  if (command.fromPipe || command.toPipe) frame.buffers.pipe = '';
  if (command.toPipe) streams.stdout = { frame: state.frames.length - 1, buffer: 'pipe' };
  for (const redirection of command.redirections) {
    if (isDash(state) && redirection.operator === '<<<') throw new ShellError('syntax error: redirection unexpected');
    const problem = redirect(context, streams, redirection, expandText(context, state, redirection.target));
    if (problem === null) continue;
    writeTo(context, state, streams.stderr, `sh: ${problem}\n`);
    state.status = 1;
    return null;
  }
  return streams;
}

function redirect(context: ProgramContext, streams: Streams, { operator }: Redirection, target: string): string | null {
  if (/^([3-9{]|\d\d)/.test(operator) || (operator.endsWith('&') && /^([3-9]|\d\d+)$/.test(target))) {
    noteIgnored(context, `the redirection ${operator}${target}`);
    return null;
  }
  if (operator.includes('<')) {
    if (operator.endsWith('&')) return null;
    if (!operator.includes('<<') && isUnsimulatedFile(context, target)) {
      context.log('stderr', `swarmscope: the content of ${target} is not simulated.`);
      streams.input = '';
    } else if (operator.includes('<<')) streams.input = operator.endsWith('<<<') ? `${target}\n` : target;
    else streams.input = readFile(context, target);
    return streams.input === null ? `can't open ${target}: ${readError(context, target, 'no such file')}` : null;
  }
  const isCopy = operator.endsWith('&') && /^[\d-]$/.test(target);
  const path = isCopy ? `/dev/fd/${target}` : context.files.realPath(target);
  const devices: Readonly<Record<string, Sink>> = {
    '/dev/stdout': streams.stdout,
    '/dev/fd/1': streams.stdout,
    '/dev/stderr': streams.stderr,
    '/dev/fd/2': streams.stderr,
    '/proc/1/fd/1': 'main-stdout',
    '/proc/1/fd/2': 'main-stderr',
    '/dev/null': 'none',
    '/dev/fd/-': 'none',
  };
  const device = ownValue(devices, path.replace('/proc/self/', '/dev/'));
  if (isCopy && !device) return `${target}: Bad file descriptor`;
  const created = device ? null : context.files.write(path, '', operator.includes('>>'));
  if (created && !created.ok) return `can't create ${target}: ${created.message}`;
  const sink = device ?? { file: path };
  if (/^[1&]?>/.test(operator)) streams.stdout = sink;
  if (/^[2&]/.test(operator) || (operator === '>&' && !isCopy)) streams.stderr = sink;
  return null;
}

export function writeTo(context: ProgramContext, state: ShellState, sink: Sink, text: string): void {
  if (sink === 'none' || text === '') return;
  if (sink === 'stdout' || sink === 'stderr') context.write(sink, text);
  else if (typeof sink === 'string') context.writeAsMain(sink === 'main-stdout' ? 'stdout' : 'stderr', text);
  else if ('file' in sink) context.files.write(sink.file, text, true);
  else {
    // A background command can outlive the frame that it wrote to.
    const buffers = state.frames[sink.frame]?.buffers;
    if (buffers) buffers[sink.buffer] = (buffers[sink.buffer] ?? '') + text;
  }
}

/** Returns the streams that hold a command's redirected input, or null if it reads the process's own stdin. */
export function inputSource(state: ShellState, streams: Streams): Streams | null {
  return streams.input !== null ? streams : (state.frames.findLast(({ input }) => input !== null) ?? null);
}
