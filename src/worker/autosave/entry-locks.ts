/**
 * Web Locks tell a tab which entries the others have open, and the browser releases them however a tab ends. A page on
 * plain HTTP has none, so there every entry counts as free. `entry-writer.ts` does not rely on them.
 */

/** A reloaded tab may hold its lock for a moment after it has gone. */
const LOCK_MS = 600;
const PREFIX = 'swarmscope.world.';

export type Unlock = () => void;

/** A browser that blocks storage refuses locks too. */
const isForbidden = (error: unknown): boolean => error instanceof DOMException && error.name === 'SecurityError';

/** Resolves to null if another tab holds the lock. */
export async function lockEntry(manager: LockManager | undefined, id: string): Promise<Unlock | null> {
  if (!manager) return () => {};
  const request = (options: LockOptions): Promise<Unlock | null> =>
    new Promise((resolve) => {
      const hold = (granted: Lock | null) =>
        granted === null ? resolve(null) : new Promise<void>((release) => resolve(release));
      manager.request(PREFIX + id, options, hold).catch((error) => resolve(isForbidden(error) ? () => {} : null));
    });
  // A busy computer can miss the deadline even for a free lock, so only the browser's own answer counts as a refusal.
  return (await request({ signal: AbortSignal.timeout(LOCK_MS) })) ?? request({ ifAvailable: true });
}

/** Returns the ids of the entries that any tab has open. */
export async function lockedEntries(manager: LockManager | undefined): Promise<Set<string>> {
  try {
    const { held = [] } = (await manager?.query()) ?? {};
    return new Set(held.map(({ name = '' }) => name.replace(PREFIX, '')));
  } catch (error) {
    if (isForbidden(error)) return new Set();
    throw error;
  }
}
