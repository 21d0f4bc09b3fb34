/** The operations of `node:fs`, in their synchronous form. Simplified: files hold text. */

import { basename, dirname, join, resolve } from 'node:path';
import type { FileResult, FileStatus } from '../../../bridge.ts';
import { coded, systemError, wrongType } from '../../core/errors.ts';
import { pathOfUrl } from '../../core/file-url.ts';
import { call } from '../../core/host.ts';
import { gap } from '../../gaps.ts';
import { bufferOf, decodeUtf8, textOf } from '../bytes.ts';
import { Dirent, Stats } from './status.ts';

export type Path = string | URL | Buffer;

type Options<Fields> = BufferEncoding | null | undefined | ({ encoding?: BufferEncoding | null } & Fields);

export const constants = {
  F_OK: 0,
  X_OK: 1,
  W_OK: 2,
  R_OK: 4,
  COPYFILE_EXCL: 1,
  O_RDONLY: 0,
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
};

const MEANINGS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EIO: 'i/o error',
  EACCES: 'permission denied',
  EISDIR: 'illegal operation on a directory',
  ENOTDIR: 'not a directory',
  EEXIST: 'file already exists',
  EROFS: 'read-only file system',
  EBUSY: 'resource busy or locked',
  ENOSPC: 'no space left on device',
  ENOTEMPTY: 'directory not empty',
};

function textOfPath(path: Path): string {
  if (typeof path === 'string') return path;
  if (typeof path === 'number') gap('a file descriptor in the place of a path');
  if (Buffer.isBuffer(path) || path?.href) return pathOfUrl(String(path));
  throw wrongType('path', 'of type string or an instance of Buffer or URL', path);
}

const absolute = (path: Path): string => resolve(textOfPath(path));

function fileError(code: string, syscall: string, given: Path): Error {
  const path = textOfPath(given);
  return systemError(code, syscall, `${code}: ${MEANINGS[code]}, ${syscall} '${path}'`, { path });
}

function outcome<Value>(result: FileResult<Value>, syscall: string, path: Path): Value {
  if (result.error) throw fileError(result.error, syscall, path);
  return result.value;
}

export function optionsOf<Fields>(options: Options<Fields>): { encoding?: BufferEncoding | null } & Partial<Fields> {
  return (typeof options === 'string' ? { encoding: options } : (options ?? {})) as Partial<Fields> & object;
}

const statusOf = (path: Path, syscall: string): FileStatus => outcome(call('stat', absolute(path)), syscall, path);

export const exists = (path: Path): boolean => !!path && !call('stat', absolute(path)).error;

function readText(path: Path, syscall = 'open'): string {
  const file = call('readFile', absolute(path));
  if (file.error === 'EISDIR') throw systemError(file.error, 'read', `EISDIR: ${MEANINGS.EISDIR}, read`);
  return outcome(file, syscall, path);
}

function readFile(path: Path, options?: Options<object>): string | Buffer {
  const { encoding } = optionsOf(options);
  const text = readText(path);
  if (encoding === 'utf8' || encoding === 'utf-8') return text;
  return encoding ? Buffer.from(text).toString(encoding) : Buffer.from(text);
}

function writeFile(path: Path, data: unknown, options?: Options<{ flag?: string }>): void {
  const { encoding, flag = 'w' } = optionsOf(options);
  if (ArrayBuffer.isView(data) && decodeUtf8(bufferOf(data)) === null) gap('files that are not text');
  const text = textOf(data, 'data', encoding);
  if (flag.includes('x') && exists(path)) throw fileError('EEXIST', 'open', path);
  outcome(call('writeFile', absolute(path), text, flag.startsWith('a')), 'open', path);
}

function stat(path: Path, options?: { throwIfNoEntry?: boolean }): Stats | undefined {
  return options?.throwIfNoEntry === false && !exists(path) ? undefined : new Stats(statusOf(path, 'stat'));
}

function readdir(path: Path, options?: Options<{ withFileTypes?: boolean; recursive?: boolean }>): unknown[] {
  const { withFileTypes, recursive } = optionsOf(options);
  const root = textOfPath(path);
  const names = outcome(call('list', absolute(path)), 'scandir', path).sort();
  const isFolder = (name: string): boolean => statusOf(join(root, name), 'stat').isFolder;
  if (recursive)
    for (const name of names)
      if (isFolder(name)) names.push(...readdir(join(root, name)).map((inner) => `${name}/${inner}`));
  if (!withFileTypes) return names;
  return names.map((name) => new Dirent(basename(name), dirname(join(root, name)), isFolder(name)));
}

function mkdir(path: Path, options?: number | { recursive?: boolean }): void {
  const recursive = typeof options === 'object' && options.recursive === true;
  outcome(call('makeFolder', absolute(path), recursive), 'mkdir', path);
}

function unlink(path: Path): void {
  if (statusOf(path, 'unlink').isFolder) throw fileError('EISDIR', 'unlink', path);
  outcome(call('remove', absolute(path), false), 'unlink', path);
}

function rm(path: Path, { force = false, recursive = false } = {}): void {
  if (force && !exists(path)) return;
  if (statusOf(path, 'lstat').isFolder && !recursive) throw coded('ERR_FS_EISDIR', `Path is a directory: ${path}`);
  outcome(call('remove', absolute(path), recursive), 'rm', path);
}

function rmdir(path: Path): void {
  if (outcome(call('list', absolute(path)), 'rmdir', path).length > 0) throw fileError('ENOTEMPTY', 'rmdir', path);
  outcome(call('remove', absolute(path), true), 'rmdir', path);
}

function copyFile(from: Path, to: Path, mode = 0): void {
  writeFile(to, readText(from, 'copyfile'), { flag: mode & constants.COPYFILE_EXCL ? 'wx' : 'w' });
}

function rename(from: Path, to: Path): void {
  if (statusOf(from, 'rename').isFolder) gap('renaming a folder');
  if (absolute(from) === absolute(to)) return;
  copyFile(from, to);
  unlink(from);
}

function access(path: Path, mode = constants.F_OK): void {
  const status = statusOf(path, 'access');
  const isRefused =
    (mode & constants.W_OK && !status.isWritable) ||
    (mode & constants.X_OK && !(status.mode & 0o111)) ||
    (mode & constants.R_OK && call('readFile', absolute(path)).error === 'EACCES');
  if (isRefused) throw fileError('EACCES', 'access', path);
}

function mkdtemp(prefix: string): string {
  const path = prefix + call('randomBytes', 3);
  mkdir(path);
  return path;
}

export const operations = {
  readFile,
  writeFile,
  appendFile: (path: Path, data: unknown, options?: Options<object>): void =>
    writeFile(path, data, { flag: 'a', ...optionsOf(options) }),
  stat,
  lstat: stat,
  readdir,
  mkdir,
  mkdtemp,
  unlink,
  rm,
  rmdir,
  copyFile,
  rename,
  access,
  realpath: (path: Path): string => statusOf(path, 'lstat').realPath,
};
