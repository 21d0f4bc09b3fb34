/** The operations of `node:fs` on file descriptors. Simplified: a descriptor follows its path, and writes only at the end. */

import { resolve } from 'node:path';
import { systemError } from '../../core/errors.ts';
import { pathOfUrl } from '../../core/file-url.ts';
import { call } from '../../core/host.ts';
import { gap } from '../../gaps.ts';
import { bufferOf } from '../bytes.ts';
import { operations, type Path } from './operations.ts';

interface Opened {
  path: string;
  flags: string;
  position: number;
}

const STANDARD_STREAMS = { 1: 'stdout', 2: 'stderr' } as const;

const opened = new Map<number, Opened>();
let last = 16;

function fileOf(descriptor: number, syscall: string, allowed = /./): Opened {
  if (descriptor <= 2) gap(`fs.${syscall} on a standard stream`);
  const file = opened.get(descriptor);
  if (!file || !allowed.test(file.flags)) throw systemError('EBADF', syscall, `EBADF: bad file descriptor, ${syscall}`);
  return file;
}

function open(path: Path, flags: string | number = 'r'): number {
  if (typeof flags !== 'string' || flags.startsWith('r+')) gap(`fs.open with the flags ${flags}`);
  if (flags.startsWith('r')) operations.readFile(path, 'utf8');
  else operations.writeFile(path, '', { flag: flags });
  opened.set(++last, { path: resolve(pathOfUrl(String(path))), flags, position: 0 });
  return last;
}

function write(descriptor: number, data: string | ArrayBufferView, ...rest: unknown[]): number {
  const isText = typeof data === 'string';
  const [offset, length, position] = (isText ? [0, null, rest[0]] : rest) as (number | null | undefined)[];
  const all = isText ? Buffer.from(data, rest[1] as BufferEncoding) : bufferOf(data);
  const bytes = all.subarray(offset ?? 0, (offset ?? 0) + (length ?? all.length));
  if (descriptor === 1 || descriptor === 2) call('write', STANDARD_STREAMS[descriptor], bytes.toString());
  else {
    const file = fileOf(descriptor, 'write', /[wa]/);
    if (typeof position === 'number' && position !== file.position && !file.flags.startsWith('a'))
      gap('writing within a file');
    operations.appendFile(file.path, bytes);
    file.position += bytes.length;
  }
  return bytes.length;
}

function read(
  descriptor: number,
  target: ArrayBufferView,
  offset = 0,
  length = target.byteLength - offset,
  position: number | null = null,
): number {
  if (typeof offset !== 'number') gap('fs.read with options');
  const file = fileOf(descriptor, 'read', /[r+]/);
  const goesOn = position === null || position < 0;
  const start = goesOn ? file.position : position;
  const bytes = (operations.readFile(file.path) as Buffer).subarray(start, start + length);
  bufferOf(target).set(bytes, offset);
  if (goesOn) file.position += bytes.length;
  return bytes.length;
}

/** Every write is stored at once. */
function fsync(descriptor: number): void {
  if (descriptor > 2) fileOf(descriptor, 'fsync');
}

export const descriptorOperations = {
  open,
  read,
  write,
  fsync,
  fdatasync: fsync,
  fstat: (descriptor: number) => operations.stat(fileOf(descriptor, 'fstat').path),
  close(descriptor: number): void {
    fileOf(descriptor, 'close');
    opened.delete(descriptor);
  },
};
