/** A file is read as one chunk. */

import { Readable, type ReadableOptions, Writable, type WritableOptions } from 'node:stream';
import { inherits } from 'node:util';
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

type FileStream<Stream> = Stream & { path: Path; bytesWritten?: number };

/** These are no classes, because `graceful-fs` calls them on an object of its own. */
function ReadStream(
  this: FileStream<Readable>,
  path: Path,
  options?: BufferEncoding | { start?: number; end?: number },
): void {
  const { encoding, start = 0, end = Number.POSITIVE_INFINITY } = optionsOf(options);
  let bytes: Buffer;
  const settings: ReadableOptions = {
    encoding: encoding ?? undefined,
    construct: (done) => attempt(() => (bytes = operations.readFile(path) as Buffer), announce(this, done)),
    read: () => {
      this.push(bytes.subarray(start, end + 1));
      this.push(null);
    },
  };
  Reflect.apply(Readable, this, [settings]);
  this.path = path;
}

function WriteStream(this: FileStream<Writable>, path: Path, options?: BufferEncoding | { flags?: string }): void {
  const settings: WritableOptions = {
    construct: (done) =>
      attempt(() => operations.writeFile(path, '', { flag: optionsOf(options).flags }), announce(this, done)),
    write: (chunk, _encoding, done) =>
      attempt(() => {
        operations.appendFile(path, chunk);
        this.bytesWritten += chunk.length;
      }, done),
  };
  Reflect.apply(Writable, this, [settings]);
  Object.assign(this, { path, bytesWritten: 0 });
}

inherits(ReadStream, Readable);
inherits(WriteStream, Writable);
ReadStream.prototype.close = function (this: Readable): void {
  this.destroy();
};
WriteStream.prototype.close = function (this: Writable, callback?: () => void): void {
  this.end(callback);
};

export default { ReadStream, WriteStream } as unknown as Record<
  'ReadStream' | 'WriteStream',
  new (
    path: Path,
    options?: object,
  ) => object
>;
