/** A file is read as one chunk. */

import { Readable, Writable } from 'node:stream';
import { withCallback } from '../callbacks.ts';
import { operations, optionsOf, type Path } from './operations.ts';

type Done = (error?: Error | null) => void;

const attempt = (operation: () => void, done: Done): unknown => withCallback(operation)(done as never);

function announce(stream: Readable | Writable, done: Done): Done {
  return (error) => {
    done(error);
    if (!error) for (const event of ['open', 'ready']) stream.emit(event);
  };
}

class ReadStream extends Readable {
  readonly path: Path;

  constructor(path: Path, options?: BufferEncoding | { start?: number; end?: number }) {
    const { encoding, start = 0, end = Number.POSITIVE_INFINITY } = optionsOf(options);
    let bytes: Buffer;
    super({
      encoding: encoding ?? undefined,
      construct(done) {
        attempt(() => (bytes = operations.readFile(path) as Buffer), announce(this, done));
      },
      read() {
        this.push(bytes.subarray(start, end + 1));
        this.push(null);
      },
    });
    this.path = path;
  }

  close(): void {
    this.destroy();
  }
}

class WriteStream extends Writable {
  readonly path: Path;

  constructor(path: Path, options?: BufferEncoding | { flags?: string }) {
    super({
      construct(done) {
        attempt(() => operations.writeFile(path, '', { flag: optionsOf(options).flags }), announce(this, done));
      },
      write: (chunk, _encoding, done) => attempt(() => operations.appendFile(path, chunk), done),
    });
    this.path = path;
  }

  close(callback?: () => void): void {
    this.end(callback);
  }
}

export default { ReadStream, WriteStream };
