/**
 * Stops the simulation on a broken invariant. That is always a bug, never something that the network or a user can
 * cause.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) fail(message);
}

/** For hot paths, where the message must not be built unless it is needed: `if (broken) fail(...)`. */
export function fail(message: string): never {
  throw new Error(`raft: ${message}`);
}
