/** The browser interface that the check uses, and helpers shared by its drivers. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

export interface Browser {
  version: string;
  open(address: string): Promise<void>;
  reload(): Promise<void>;
  /** Evaluates an expression in the page and awaits it. The result must survive JSON. */
  evaluate<Result>(expression: string): Promise<Result>;
  /** Performs input actions in WebDriver's format. */
  perform(source: object): Promise<void>;
  /** A PNG in Base64. */
  screenshot(): Promise<string>;
  /** Like `evaluate`, but in the browser's own window. Only Firefox has it. */
  evaluateInChrome?<Result>(expression: string): Promise<Result>;
}

/** Registers a step that undoes something; the steps run in reverse order, even after a failure. */
export type Defer = (cleanUp: () => unknown) => void;

export const VIEWPORT = { width: 1366, height: 768 };

/** Returns the path of the first of these programs that is installed. */
export function findProgram(...names: string[]): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find((path) => existsSync(path));
}

/** Starts a program that keeps its settings, caches and temporary files in `home`. It is ended together with its children. */
export function startProgram(path: string, args: string[], home: string, defer: Defer): void {
  const folders = ['HOME', 'TMPDIR', 'XDG_CACHE_HOME', 'XDG_CONFIG_HOME', 'XDG_DATA_HOME'];
  const env = { ...process.env, ...Object.fromEntries(folders.map((name) => [name, home])) };
  const child = spawn(path, args, { env, detached: true, stdio: 'ignore' });
  defer(async () => {
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    process.kill(-child.pid);
    await once(child, 'exit');
  });
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Repeats an attempt until it returns a value. After two minutes it fails, with the last error as the cause. */
export async function until<Result>(what: string, attempt: () => Promise<Result | false | null>): Promise<Result> {
  let cause: unknown;
  for (const end = Date.now() + 120_000; Date.now() < end; await setTimeout(200))
    try {
      const result = await attempt();
      if (result) return result;
    } catch (error) {
      cause = error;
    }
  throw new Error(`Timed out waiting for ${what}.`, { cause });
}
