/** The guest's calls on its container's files. */
import type { ContainerFiles, WriteResult } from '../../engine/runtime/container-files.ts';
import { encodeUtf8 } from '../../lib/decode-text.ts';
import { unixMs } from '../servers/http-server.ts';
import type { FileCalls, FileError, FileResult, FileStatus } from './bridge.ts';
import type { Run } from './process-state.ts';

/** Simplified: the disk is full when one process has stored this much. */
const MOST_STORED = 16 * 2 ** 20;
const ENTRY_BYTES = 4096;

const ERRORS: Readonly<Record<string, FileError>> = {
  'read-only file system': 'EROFS',
  'is a directory': 'EISDIR',
  'file exists': 'EEXIST',
  'resource busy': 'EBUSY',
};

const resultOf = (result: WriteResult): FileResult<null> =>
  result.ok ? { value: null } : { error: ERRORS[result.message.toLowerCase()] ?? 'ENOENT' };

/** `access` lends the files for one call. */
export function fileCalls(
  run: Run,
  access: <Value>(path: string, use: (files: ContainerFiles) => FileResult<Value>) => FileResult<Value>,
  isDenied: (path: string) => boolean,
  isWritable: (path: string) => boolean,
): FileCalls {
  const store = (bytes: number, write: () => WriteResult): FileResult<null> => {
    if (bytes > 0 && run.stored + bytes > MOST_STORED) return { error: 'ENOSPC' };
    const result = write();
    if (result.ok) run.stored = Math.max(0, run.stored + bytes);
    return resultOf(result);
  };
  return {
    readFile: (path) =>
      access<string>(path, (files) => {
        const value = files.read(path);
        if (value !== null) return { value };
        return { error: files.isDenied(path) ? 'EACCES' : files.isKnownFolder(path) ? 'EISDIR' : 'ENOENT' };
      }),
    writeFile: (path, text, append) =>
      access(path, (files) => {
        if (isDenied(path) && files.isFolder(`${path}/..`)) return { error: 'EACCES' };
        const before = files.stat(path)?.text?.length;
        const growth = text.length + (before === undefined ? ENTRY_BYTES : append ? 0 : -before);
        return store(growth, () => files.write(path, text, append));
      }),
    stat: (path) =>
      access<FileStatus>(path, (files) => {
        const node = files.stat(path);
        if (!node) return { error: 'ENOENT' };
        const { text, mode, uid, gid, writtenAt } = node;
        const size = text === null ? ENTRY_BYTES : encodeUtf8(text).length;
        const place = { isWritable: isWritable(path), realPath: files.realPath(path) };
        return {
          value: {
            isFolder: text === null,
            size,
            mode,
            uid: Number(uid),
            gid: Number(gid),
            modifiedMs: unixMs(writtenAt),
            ...place,
          },
        };
      }),
    list: (path) =>
      access<string[]>(path, (files) => {
        const value = files.list(path);
        return value ? { value } : { error: files.stat(path) ? 'ENOTDIR' : 'ENOENT' };
      }),
    makeFolder: (path, recursive) =>
      access(path, (files) =>
        isDenied(path) && !files.stat(path)
          ? { error: 'EACCES' }
          : store(files.stat(path) ? 0 : ENTRY_BYTES * path.split('/').length, () => files.makeFolder(path, recursive)),
      ),
    remove: (path, recursive) =>
      access(path, (files) =>
        isDenied(path) && files.stat(path)
          ? { error: 'EACCES' }
          : store(-ENTRY_BYTES - (files.stat(path)?.text?.length ?? 0), () => files.remove(path, recursive)),
      ),
  };
}
