/**
 * Redirections: `> >> < <> >| &> &>> 2>&1 3>file {fd}>file >&- <<EOF <<<` and `< <(command)`. Source: bash(1), REDIRECTION.
 */
import type { Redirect, Redirection } from 'unbash';
import { whyNotWritable } from '../os/memory-files.ts';
import { systemPathNote } from '../os/missing-commands.ts';
import { resolvePath } from '../os/paths.ts';
import { FileOutput, nowhere, TextInput } from '../os/streams.ts';
import { type ExpansionScope, expandQuoted, expandText, expandWords } from './expansion.ts';
import { type Descriptor, descriptorOf, type Io, withDescriptor } from './io.ts';

/** A descriptor, or why it could not be opened. */
type Stream = Descriptor | string;

/** The lowest descriptor that `{name}>file` allocates. */
const FIRST_FREE = 10;
/** A target of `>&` or `<&` that is not a file: `3`, `3-` or `-`. */
const DESCRIPTOR_TARGET = /^(\d+-?|-)$/;

/**
 * Applies redirections from left to right, which is why `2>&1 >file` differs from `>file 2>&1`. `numbers` are the
 * descriptors that were redirected. A string result is the error.
 */
export async function openRedirections(
  redirections: readonly Redirection[],
  io: Io,
  scope: ExpansionScope,
): Promise<{ io: Io; numbers: Set<number> } | string> {
  let current: Io = { ...io, changed: new Map() };
  const numbers = new Set<number>();
  for (const redirection of redirections) {
    const isReading = redirection.type !== 'Redirect' || redirection.operator.startsWith('<');
    const number = numberOf(redirection, isReading, current, scope);
    const stream = await open(redirection, current, scope);
    if (typeof stream === 'string') return stream;
    for (const each of affected(redirection, number)) {
      current = withDescriptor(current, each, stream);
      numbers.add(each);
    }
    // `{fd}>file` outlives the command.
    if (redirection.descriptor?.type === 'FileDescriptorVariable') {
      io.changed?.set(number, stream);
      io.others = new Map(io.others).set(number, stream);
      if (!stream.input && !stream.output) (io.others as Map<number, Descriptor>).delete(number);
    }
  }
  return { io: current, numbers };
}

/** Returns the descriptors to redirect: `number`, or both stdout and stderr for `&>file` and `>&file`. */
function affected(redirection: Redirection, number: number): number[] {
  if (redirection.type !== 'Redirect') return [number];
  const { operator, descriptor, target } = redirection;
  if (operator.startsWith('&>')) return [1, 2];
  const word = target?.value ?? '';
  const isLiteralFileName = !DESCRIPTOR_TARGET.test(word) && !/[$`]/.test(word);
  return operator === '>&' && !descriptor && isLiteralFileName ? [1, 2] : [number];
}

/** Returns the descriptor in front of the operator. `{name}>file` allocates one and stores it in that variable. */
function numberOf(
  { descriptor, ...redirection }: Redirection,
  isReading: boolean,
  io: Io,
  scope: ExpansionScope,
): number {
  if (descriptor?.type === 'FileDescriptor') return descriptor.value;
  if (!descriptor) return isReading ? 0 : 1;
  if ('target' in redirection && redirection.target?.text === '-')
    return Number(scope.state.get(descriptor.name) ?? -1);
  let number = FIRST_FREE;
  while (io.others?.has(number)) number++;
  scope.state.set(descriptor.name, String(number));
  return number;
}

async function open(redirection: Redirection, io: Io, scope: ExpansionScope): Promise<Stream> {
  if (redirection.type === 'HereDoc') {
    const { body, operator } = redirection;
    const text = body.parts ? await expandQuoted(body.parts, scope) : body.text;
    return reading(operator === '<<-' ? text.replace(/^\t+/gm, '') : text);
  }
  if (redirection.type === 'HereString')
    return reading(`${redirection.target ? await expandText(redirection.target, scope) : ''}\n`);
  return openFile(redirection, io, scope);
}

function reading(text: string, isFile = false): Stream {
  return { input: new TextInput(text, isFile) };
}

async function openFile(redirect: Redirect, io: Io, scope: ExpansionScope): Promise<Stream> {
  const process =
    redirect.target?.parts?.length === 1 && redirect.target.parts[0]!.type === 'ProcessSubstitution'
      ? redirect.target.parts[0]!
      : null;
  if (process?.type === 'ProcessSubstitution') return scope.openProcess(process);
  const target = redirect.target ? await expandWords([redirect.target], scope) : [];
  if (target.length !== 1) return `${redirect.target?.text ?? ''}: ambiguous redirect`;
  const isDuplicate = redirect.operator === '>&' || redirect.operator === '<&';
  if (isDuplicate && DESCRIPTOR_TARGET.test(target[0]!)) return duplicate(target[0]!, io);
  if (isDuplicate && (redirect.operator === '<&' || redirect.descriptor)) return `${target[0]}: ambiguous redirect`;
  if (redirect.operator === '<>') return openForBoth(target[0]!, io, scope);
  return redirect.operator === '<'
    ? openForReading(target[0]!, io, scope)
    : openForWriting(redirect, target[0]!, io, scope);
}

/** Returns the descriptor that `>&3` or `>&3-` names, or a closed one for `>&-`. */
function duplicate(source: string, io: Io): Stream {
  if (source === '-') return {};
  const found = descriptorOf(io, Number.parseInt(source, 10));
  return found ?? `${source}: Bad file descriptor`;
}

/** Resolves a device path such as `/dev/fd/3`. Returns undefined if it is not open, and null for any other path. */
function device(target: string, io: Io): Descriptor | undefined | null {
  const number =
    /^\/dev\/fd\/(\d+)$/.exec(target)?.[1] ?? { '/dev/stdin': '0', '/dev/stdout': '1', '/dev/stderr': '2' }[target];
  if (number !== undefined) return descriptorOf(io, Number(number));
  return target === '/dev/tty' ? { input: io.stdin, output: io.stdout } : null;
}

function openForReading(target: string, io: Io, scope: ExpansionScope): Stream {
  const stream = device(target, io);
  if (stream?.input) return { input: stream.input };
  const path = resolvePath(scope.state.cwd, target);
  const text = scope.files.read(path);
  if (text !== null) return reading(text, !path.startsWith('/dev/'));
  return `${target}: ${target === '' || !scope.files.isDirectory(path) ? 'No such file or directory' : 'Is a directory'}`;
}

function openForWriting(redirect: Redirect, target: string, io: Io, scope: ExpansionScope): Stream {
  if (target === '/dev/null') return { output: nowhere };
  const stream = device(target, io);
  if (stream?.output) return { output: stream.output };
  const path = resolvePath(scope.state.cwd, target);
  const reason = target === '' ? 'No such file or directory' : whyNotWritable(scope.files, path);
  if (reason) return `${target}: ${reason}\n${systemPathNote(scope.files, path)}`.trimEnd();
  const isAppending = redirect.operator.endsWith('>>');
  const overwrites = redirect.operator === '>' || redirect.operator === '&>';
  if (overwrites && scope.state.options.noclobber && scope.files.read(path) !== null)
    return `${target}: cannot overwrite existing file`;
  return { output: new FileOutput(scope.files, path, isAppending) };
}

function openForBoth(target: string, io: Io, scope: ExpansionScope): Stream {
  const path = resolvePath(scope.state.cwd, target);
  const stream = device(target, io);
  if (stream) return stream;
  const reason = whyNotWritable(scope.files, path);
  if (reason) return `${target}: ${reason}`;
  const output = new FileOutput(scope.files, path, true);
  return { input: new TextInput(scope.files.read(path) ?? '', true), output };
}
