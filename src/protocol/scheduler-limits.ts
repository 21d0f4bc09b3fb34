/** The limits of the scheduler that a reader of its traced decisions has to know. */

/** A node ranks lower from this many recent failures of a service on (`maxFailures` in SwarmKit's scheduler.go). */
export const MAX_FAILURES = 5;
/** How many nodes of a ranking are traced. */
export const TRACED_NODES = 8;
/** How many rejected nodes are traced. None are for services large enough to make a turn slow. */
export const TRACED_REJECTIONS = 64;
