/** A command's streams and its interrupt signal. Redirections and pipes create a modified copy. */
import type { CancelSignal } from '../../protocol/api.ts';
import { nowhere, TextInput } from '../os/streams.ts';
import type { InputStream, OutputStream } from '../process.ts';

/** A file descriptor. `exec 3<file` gives it an input and `exec 3>file` an output. With neither, it is closed. */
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
  /**
   * The descriptors that `exec` changed for later commands. A redirected group passes on those that it did not redirect
   * itself.
   */
  changed?: Map<number, Descriptor>;
}

/** Returns the descriptor with this number, or undefined if it is not open. */
export function descriptorOf(io: Io, number: number): Descriptor | undefined {
  if (number === 0) return { input: io.stdin };
  if (number === 1) return { output: io.stdout };
  if (number === 2) return { output: io.stderr };
  return io.others?.get(number);
}

/** Returns a copy with one descriptor replaced. */
export function withDescriptor(io: Io, number: number, descriptor: Descriptor): Io {
  if (number === 0) return { ...io, stdin: descriptor.input ?? new TextInput('') };
  if (number === 1) return { ...io, stdout: descriptor.output ?? nowhere };
  if (number === 2) return { ...io, stderr: descriptor.output ?? nowhere };
  const others = new Map(io.others);
  if (descriptor.input || descriptor.output) others.set(number, descriptor);
  else others.delete(number);
  return { ...io, others };
}
