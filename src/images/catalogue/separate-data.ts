/** Tells whether it is a mistake that each task of a server has data of its own. The failure test and the findings share this. */
import type { Store } from './stores.ts';

/** These may well collect the data of their own node. */
const COLLECTORS = ['prometheus', 'victoriametrics', 'defined'];

/** Returns true if callers expect the same data from every task. */
export const isOneDatabase = ({ family, isVolatile }: Pick<Store, 'family' | 'isVolatile'>): boolean =>
  !isVolatile && !COLLECTORS.includes(family);

/** A cache on a host port serves its own node, and a template in the task's spec gives each task an identity of its own. */
export function isApartOnPurpose(store: Store, portModes: readonly string[], taskSpec: unknown): boolean {
  const isNodeCache = store.isCache && portModes.length > 0 && portModes.every((mode) => mode === 'host');
  return isNodeCache || store.isCopy || JSON.stringify(taskSpec).includes('{{');
}
