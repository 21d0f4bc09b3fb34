/** Where a command reads and writes, and what interrupts it. Redirections and pipes make a changed copy. */
import type { CancelSignal } from '../../protocol/api.ts';
import type { InputStream, OutputStream } from '../process.ts';

/** A numbered stream: a file opened by `exec 3<file` can be read, one opened by `exec 3>file` written; neither: it is closed. */
export interface Descriptor {
  input?: InputStream;
  output?: OutputStream;
}

export interface Io {
  stdin: InputStream;
  stdout: OutputStream;
  stderr: OutputStream;
  signal: CancelSignal;
  /** Descriptors above 2. */
  others?: ReadonlyMap<number, Descriptor>;
  /** What `exec` has changed for the commands that follow; a redirected group hands on what it did not redirect itself. */
  changed?: Map<number, Descriptor>;
}

/** The stream behind a number; undefined if it is not open. */
export function descriptorOf(io: Io, number: number): Descriptor | undefined {
  if (number === 0) return { input: io.stdin };
  if (number === 1) return { output: io.stdout };
  if (number === 2) return { output: io.stderr };
  return io.others?.get(number);
}

/** A copy in which a number has another stream. */
export function withDescriptor(io: Io, number: number, descriptor: Descriptor, closed: Required<Descriptor>): Io {
  if (number === 0) return { ...io, stdin: descriptor.input ?? closed.input };
  if (number === 1) return { ...io, stdout: descriptor.output ?? closed.output };
  if (number === 2) return { ...io, stderr: descriptor.output ?? closed.output };
  const others = new Map(io.others);
  if (descriptor.input || descriptor.output) others.set(number, descriptor);
  else others.delete(number);
  return { ...io, others };
}
