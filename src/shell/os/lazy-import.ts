/** Code that a program fetches when it is first needed: for the simulated world that takes no time, however slow the wall is. */
import type { HostContext } from '../process.ts';

export const awaitImport = <T>({ clock }: HostContext, code: Promise<T>): Promise<T> =>
  clock.standStillFor?.(code) ?? code;
