/**
 * I14: a manager takes a snapshot exactly when it has applied the configured number of entries since its last one, and
 * retains the configured number of entries before it.
 * Source: `swarmkit: manager/state/raft/storage.go triggerSnapshot`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { RaftState } from '../../engine/raft/state.ts';
import type { RunningManager, RunningManagers } from './running-managers.ts';
import { Violation } from './violation.ts';

const RULE = 'I14 snapshots as set';

/** A member's log position at the last check. */
interface LogPosition {
  readonly running: RunningManager;
  applied: number;
  offset: number;
  snapshot: number;
}

export class SnapshotChecker {
  private readonly cluster: Cluster;
  private readonly runningManagers: RunningManagers;
  private listed: RunningManagers['running'] = [];
  private seen: LogPosition[] = [];
  /** Machines that have received a snapshot in this event. */
  private readonly restored = new Set<string>();

  constructor(cluster: Cluster, runningManagers: RunningManagers) {
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    cluster.kernel.onEventOf('raft.snapshot.restored', ({ machine }) => this.restored.add(machine!));
  }

  /** Call after every event. Throws `Violation`. */
  observe(): void {
    if (this.listed !== this.runningManagers.running) {
      this.listed = this.runningManagers.running;
      this.seen = this.listed.map((running) => ({ running, ...logPositionOf(running.raft) }));
    }
    for (const seen of this.seen) {
      const { name, raft } = seen.running;
      if (seen.applied === raft.log.applied && seen.snapshot === (raft.log.snapshot?.index ?? 0)) continue;
      if (!this.restored.delete(name)) this.check(seen);
      ({ applied: seen.applied, offset: seen.offset, snapshot: seen.snapshot } = logPositionOf(raft));
    }
  }

  private check(before: LogPosition): void {
    const { name, manager, raft } = before.running;
    const [swarm] = manager.state.store.tables.cluster.values();
    if (!swarm || raft.log.pendingSnapshot !== null || this.cluster.hardware.machine(name).disk.full) return;
    const { snapshotInterval: interval, logEntriesForSlowFollowers: kept } = swarm.spec.raft;
    const { applied, offset, snapshot } = logPositionOf(raft);
    const wrong = (what: string): Violation =>
      new Violation(
        RULE,
        `${name} ${what}; snapshots are due every ${interval} entries, with ${kept} kept behind them`,
      );
    if (interval > 0 && applied - snapshot >= interval)
      throw wrong(`has applied ${applied}, its snapshot is at ${snapshot}`);
    if (snapshot === before.snapshot) return;
    if (interval === 0 || snapshot - before.snapshot < interval)
      throw wrong(`makes a snapshot at ${snapshot}, after one at ${before.snapshot}`);
    if (offset !== Math.max(before.offset, snapshot - kept))
      throw wrong(`keeps the entries after ${offset} for a snapshot at ${snapshot}`);
  }
}

function logPositionOf({ log }: RaftState): Omit<LogPosition, 'running'> {
  return { applied: log.applied, offset: log.offset, snapshot: log.snapshot?.index ?? 0 };
}
