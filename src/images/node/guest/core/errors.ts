/** Errors with Node's codes and words. */

import { library } from './host.ts';

export function coded<Fields extends object>(
  code: string,
  message: string,
  Kind: new (message: string) => Error = Error,
  fields?: Fields,
): Error & { code: string } {
  return Object.assign(new Kind(message), { code }, fields);
}

export const ERROR_NUMBERS: Readonly<Record<string, number>> = {
  EPERM: -1,
  ENOENT: -2,
  EIO: -5,
  EBADF: -9,
  EACCES: -13,
  EBUSY: -16,
  EEXIST: -17,
  ENOTDIR: -20,
  EISDIR: -21,
  ENOSPC: -28,
  EROFS: -30,
  ENOTEMPTY: -39,
  EADDRINUSE: -98,
  EADDRNOTAVAIL: -99,
  ENETUNREACH: -101,
  ECONNRESET: -104,
  ETIMEDOUT: -110,
  ECONNREFUSED: -111,
  EHOSTUNREACH: -113,
  EAI_AGAIN: -3001,
  ENOTFOUND: -3008,
};

/** An error that a system call has caused. */
export function systemError(code: string, syscall: string, message: string, fields: object = {}): Error {
  return Object.assign(new Error(message), { errno: ERROR_NUMBERS[code], code, syscall }, fields);
}

export function inspect(value: unknown, options?: object): string {
  return library<typeof import('node:util')>('part/inspect').inspect(value, options);
}

export function received(value: unknown): string {
  if (value === null || value === undefined) return `Received ${value}`;
  if (typeof value === 'function') return `Received function ${value.name}`;
  if (typeof value === 'object') return `Received an instance of ${value.constructor?.name ?? 'Object'}`;
  return `Received type ${typeof value} (${inspect(value)})`;
}

/** `expected` continues "must be", as in `of type string`. */
export function wrongType(name: string, expected: string, value: unknown): Error {
  return coded('ERR_INVALID_ARG_TYPE', `The "${name}" argument must be ${expected}. ${received(value)}`, TypeError);
}

export function requireFunction(value: unknown, name = 'callback'): void {
  if (typeof value !== 'function') throw wrongType(name, 'of type function', value);
}

export function abortError(signal: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: signal.reason });
  return Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' });
}
