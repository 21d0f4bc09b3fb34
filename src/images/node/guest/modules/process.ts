import { EventEmitter } from 'node:events';
import { resolve } from 'node:path';
import { manageEnding } from '../core/ending.ts';
import { requireFunction, systemError } from '../core/errors.ts';
import { call, handlers, library, started } from '../core/host.ts';
import { defineLazily } from '../core/lazy.ts';
import { later, nextTick } from '../core/loop.ts';
import { gap } from '../gaps.ts';
import { SIGNALS } from './signals.ts';
import { inputStream, OutputStream } from './standard-streams.ts';

const EXECUTABLE = '/usr/local/bin/node';

/** What an idle Node.js takes besides its heap. */
const RESIDENT_BYTES = 40 * 1024 * 1024;

const uptimeMs = (): number => call('now') - started.atMs;

function hrtime([seconds, nanoseconds]: [number, number] = [0, 0]): [number, number] {
  const passed = Math.round(uptimeMs() * 1e6) - seconds * 1e9 - nanoseconds;
  return [Math.floor(passed / 1e9), passed % 1e9];
}

function memoryUsage(): NodeJS.MemoryUsage {
  const { used } = call('memory');
  return { rss: RESIDENT_BYTES + used, heapTotal: used, heapUsed: used, external: 0, arrayBuffers: 0 };
}

function receive(signal: string): void {
  process.emit(signal, signal, SIGNALS[signal]);
}

const emitter = new EventEmitter();

const process = Object.assign(emitter, {
  title: 'node',
  platform: 'linux',
  release: { name: 'node' },
  argv: [EXECUTABLE],
  argv0: 'node',
  execPath: EXECUTABLE,
  exitCode: undefined as number | string | undefined,
  env: new Proxy({} as Record<string, string>, { set: (all, name, value) => Reflect.set(all, name, String(value)) }),
  stdout: new OutputStream('stdout'),
  stderr: new OutputStream('stderr'),
  exit: manageEnding(emitter),
  cwd: (): string => started.cwd,
  chdir(folder: string): void {
    const path = resolve(folder);
    const { error } = call('list', path);
    if (error) throw systemError(error, 'chdir', `${error}: chdir '${started.cwd}' -> '${folder}'`);
    started.cwd = path;
  },
  nextTick(callback: (...args: unknown[]) => void, ...args: unknown[]): void {
    requireFunction(callback);
    nextTick(args.length === 0 ? callback : () => callback(...args));
  },
  uptime: (): number => uptimeMs() / 1000,
  hrtime: Object.assign(hrtime, { bigint: (): bigint => BigInt(Math.round(uptimeMs() * 1e6)) }),
  memoryUsage: Object.assign(memoryUsage, { rss: (): number => memoryUsage().rss }),
  cpuUsage: ({ user } = { user: 0 }): NodeJS.CpuUsage => ({ user: call('cpuTime') - user, system: 0 }),
  /** Simplified: the simulated loop only counts what keeps it alive, and lists none of it. */
  getActiveResourcesInfo: (): string[] => [],
  umask: (mask?: number): number => (mask === undefined ? 0o022 : gap('changing process.umask')),
  getuid: (): number => started.user.uid,
  geteuid: (): number => started.user.uid,
  getgid: (): number => started.user.gid,
  getegid: (): number => started.user.gid,
  kill(pid: number, signal: string | number = 'SIGTERM'): true {
    if (pid !== started.pid) gap('process.kill for another process');
    const name = Object.keys(SIGNALS).find((one) => one === signal || SIGNALS[one] === signal);
    if (name === undefined) return signal === 0 || gap(`the signal ${signal}`);
    if (process.listenerCount(name) > 0) later(() => receive(name));
    // The first process gets only the signals that it handles.
    else if (pid !== 1) call('exit', 128 + SIGNALS[name]!);
    return true;
  },
  emitWarning(warning: string | Error, type: string | { type?: string } = 'Warning'): void {
    const name = (typeof type === 'string' ? type : type.type) ?? 'Warning';
    const error = typeof warning === 'string' ? Object.assign(new Error(warning), { name }) : warning;
    nextTick(() => {
      call('write', 'stderr', `(node:${started.pid}) ${error}\n`);
      process.emit('warning', error);
    });
  },
  loadEnvFile(path = '.env'): void {
    const text = library<typeof import('node:fs')>('fs').readFileSync(path, 'utf8');
    for (const [name, value] of Object.entries(library<typeof import('node:util')>('util').parseEnv(text)))
      process.env[name] ??= value!;
  },
});

defineLazily(process, {
  pid: () => started.pid,
  ppid: () => Math.min(1, started.pid - 1),
  arch: () => started.arch,
  execArgv: () => started.options,
});
Object.defineProperties(process, {
  version: { get: () => started.version, enumerable: true },
  versions: { get: () => ({ node: started.version.slice(1) }), enumerable: true },
});
defineLazily(process, { stdin: inputStream }, false);
Object.defineProperty(process, Symbol.toStringTag, { value: 'process' });

process.on('newListener', (name) => {
  if (Object.hasOwn(SIGNALS, name)) call('listens', name, true);
});
process.on('removeListener', (name) => {
  if (Object.hasOwn(SIGNALS, name) && process.listenerCount(name) === 0) call('listens', name, false);
});
handlers.signal = ({ name }) => receive(name);

export default process;
