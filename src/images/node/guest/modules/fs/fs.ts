import { library } from '../../core/host.ts';
import { defineLazily } from '../../core/lazy.ts';
import { later } from '../../core/loop.ts';
import { fillRealNames } from '../../real-names.ts';
import { withCallback } from '../callbacks.ts';
import { constants, exists, operations, type Path } from './operations.ts';
import { Dirent, Stats } from './status.ts';

const streams = (): typeof import('./streams.ts').default => library('part/file-streams');

const forms = Object.entries(operations).flatMap(([name, operation]) => [
  [name, withCallback(operation)],
  [`${name}Sync`, operation],
]);

export default defineLazily(
  {
    ...Object.fromEntries(forms),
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
