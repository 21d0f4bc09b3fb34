/** How a process ends: by `process.exit`, by an error that nothing catches, or with nothing left to wait for. */

import type { EventEmitter } from 'node:events';
import { coded, inspect, wrongType } from './errors.ts';
import { call, started } from './host.ts';
import { lifecycle } from './loop.ts';
import { reportRequests } from './request-lines.ts';
import { excerptOf } from './stack-traces.ts';

/** Node's exit code if a listener of `uncaughtException` throws. */
const HANDLER_FAILED = 7;

function print(error: unknown): void {
  const isError = error instanceof Error;
  const text = typeof error === 'string' ? error : inspect(error);
  const hint = isError ? '' : '\n(Use `node --trace-uncaught ...` to show where the exception was thrown)';
  const excerpt = isError ? excerptOf(String(error.stack)) : '';
  call('write', 'stderr', `${excerpt}${text}${hint}\n\nNode.js ${started.version}\n`);
}

function asError(reason: unknown): unknown {
  if (reason instanceof Error) return reason;
  const message =
    'This error originated either by throwing inside of an async function without a catch block, or by rejecting a ' +
    'promise which was not handled with .catch(). The promise rejected with the reason ' +
    `"${typeof reason === 'string' ? reason : inspect(reason)}".`;
  return coded('ERR_UNHANDLED_REJECTION', message);
}

/** Returns `process.exit`. */
export function manageEnding(process: EventEmitter & { exitCode?: number | string }): (code?: unknown) => void {
  let isExiting = false;
  const exitCode = (): number => Number(process.exitCode ?? 0);

  function announceExit(): void {
    if (isExiting) return;
    isExiting = true;
    try {
      process.emit('exit', exitCode());
    } catch (error) {
      print(error);
      process.exitCode ||= 1;
    }
  }

  function exit(code?: unknown): void {
    if (code !== undefined && code !== null) {
      if (!Number.isInteger(typeof code === 'string' ? Number(code) : code))
        throw wrongType('code', 'of type number', code);
      process.exitCode = Number(code);
    }
    announceExit();
    reportRequests();
    call('exit', exitCode() & 255);
  }

  function uncaught(error: unknown, origin = 'uncaughtException'): void {
    try {
      process.emit('uncaughtExceptionMonitor', error, origin);
      if (process.emit('uncaughtException', error, origin)) return;
    } catch (second) {
      print(second);
      call('exit', HANDLER_FAILED);
    }
    process.exitCode = 1;
    announceExit();
    print(error);
    exit();
  }

  Object.assign(lifecycle, {
    uncaught,
    unhandled(reason: unknown, promise: Promise<unknown>): void {
      if (!process.emit('unhandledRejection', reason, promise)) uncaught(asError(reason), 'unhandledRejection');
    },
    beforeExit: () => process.emit('beforeExit', exitCode()),
    exit,
  });
  return exit;
}
