/** The guest's end of the bridge. */

import type { GuestEvent, HostCalls, Native, Start } from '../../bridge.ts';

export const { native } = globalThis as unknown as { native: Native };

export function call<Name extends keyof HostCalls>(
  name: Name,
  ...args: Parameters<HostCalls[Name]>
): ReturnType<HostCalls[Name]> {
  const result = native.call(name, JSON.stringify(args));
  return result === undefined ? (undefined as ReturnType<HostCalls[Name]>) : JSON.parse(result);
}

/** Returns an entry of `library.ts`, and compiles it on first use. */
export function library<Exports>(name: string): Exports {
  return libraryLoader(name) as Exports;
}

/** The bundler names the second argument of each script so. See `boot.ts`. */
declare const libraryLoader: (name: string) => unknown;

/** How the process was started, and when. It is filled before the program's first line runs. Preloaded packages ask for the version earlier. */
export const started = { version: 'v26.0.0' } as Start & { atMs: number };

export const majorVersion = (): number => Number.parseInt(started.version.slice(1), 10);

type Handlers = { [Kind in GuestEvent['kind']]?: (event: Extract<GuestEvent, { kind: Kind }>) => void };

/** The part of the guest that causes a kind of event adds its handler here. */
export const handlers: Handlers = {};
