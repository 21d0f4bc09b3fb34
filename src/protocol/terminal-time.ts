/** How the commands in a terminal relate to paused time. */

/**
 * The reads that go through the cluster and its recording even while time is paused. A lesson's goals count the events
 * of `connections`, and a scene needs `all`, because it passes time itself.
 */
export type LiveReads = 'connections' | 'all';

/** Why a command cannot go on: time is paused, or it needs the live end while the past is playing. */
export type TerminalWait = 'paused' | 'past';

/** By host. */
export type TerminalWaits = Readonly<Record<string, TerminalWait>>;
