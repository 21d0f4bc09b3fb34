import { library } from '../../core/host.ts';
import { defineLazily } from '../../core/lazy.ts';
import { later } from '../../core/loop.ts';
import { fillRealNames } from '../../real-names.ts';
import { type Operation, withCallback } from '../callbacks.ts';
import { descriptorOperations } from './descriptors.ts';
import { constants, exists, operations, type Path } from './operations.ts';
import { Dirent, Stats } from './status.ts';

const streams = (): typeof import('./streams.ts').default => library('part/file-streams');

const forms = Object.entries({ ...operations, ...descriptorOperations }).flatMap(([name, operation]) => [
  [name, withCallback(operation)],
  [`${name}Sync`, operation],
]);

/** The callback of these also gets the buffer. */
const withBuffer =
  (operation: Operation): Operation =>
  (...args) =>
    withCallback(operation, (count) => [count, args[1]])(...args);

const withNative = (operation: Operation): Operation => Object.assign(operation, { native: operation });

export default defineLazily(
  {
    ...Object.fromEntries(forms),
    read: withBuffer(descriptorOperations.read),
    write: withBuffer(descriptorOperations.write),
    close: (descriptor: never, callback = () => undefined) =>
      withCallback(descriptorOperations.close)(descriptor, callback as never),
    realpath: withNative(withCallback(operations.realpath)),
    realpathSync: withNative(operations.realpath),
    constants,
    Stats,
    Dirent,
    existsSync: exists,
    exists: (path: Path, callback: (isThere: boolean) => void): void => later(() => callback(exists(path))),
    createReadStream: (path: Path, options?: object) => new (streams().ReadStream)(path, options),
    createWriteStream: (path: Path, options?: object) => new (streams().WriteStream)(path, options),
  },
  {
    promises: () => fillRealNames('fs/promises', library<object>('fs/promises')),
    ReadStream: () => streams().ReadStream,
    WriteStream: () => streams().WriteStream,
  },
);
