/** Awaits a dynamic import with the virtual clock paused, so that loading code takes no simulated time. */
import type { HostContext } from '../process.ts';

export const awaitImport = <T>({ clock }: HostContext, code: Promise<T>): Promise<T> =>
  clock.standStillFor?.(code) ?? code;
