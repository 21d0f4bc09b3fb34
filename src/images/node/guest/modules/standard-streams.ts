/** `process.stdin`, `stdout` and `stderr`. */

import { EventEmitter } from 'node:events';
import type { Readable } from 'node:stream';
import { call, handlers, library, started } from '../core/host.ts';
import { Handle, nextTick, type Task } from '../core/loop.ts';
import { textOf } from './bytes.ts';

export class OutputStream extends EventEmitter {
  readonly #name: 'stdout' | 'stderr';
  readonly fd: number;
  readonly writable = true;

  constructor(name: 'stdout' | 'stderr') {
    super();
    this.#name = name;
    this.fd = name === 'stdout' ? 1 : 2;
  }

  get isTTY(): true | undefined {
    return started.isTty || undefined;
  }

  write(chunk: unknown, encoding?: string | Task, callback?: Task): true {
    call('write', this.#name, textOf(chunk, 'chunk'));
    const done = typeof encoding === 'function' ? encoding : callback;
    if (done) nextTick(done);
    return true;
  }

  end(chunk?: unknown): this {
    if (chunk !== undefined) this.write(chunk);
    return this;
  }
}

export function inputStream(): Readable {
  const handle = new Handle();
  const listen = (isListening: boolean): void => {
    handle.setOpen(isListening);
    call('listens', 'stdin', isListening);
  };
  const stream = new (library<typeof import('node:stream')>('stream').Readable)({ read: () => listen(true) });
  stream.on('pause', () => handle.unref()).on('resume', () => handle.ref());
  handlers.input = ({ text }) => {
    if (text === null) listen(false);
    stream.push(text);
  };
  return Object.assign(stream, { fd: 0, isTTY: started.isTty || undefined });
}
