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
  private violation: Violation | null = null;

  constructor(cluster: Cluster, runningManagers: RunningManagers) {
    this.cluster = cluster;
    this.runningManagers = runningManagers;
    cluster.kernel.onEventOf('raft.snapshot.restored', ({ machine }) => this.restored.add(machine!));
    // The same event may go on to apply an entry that changes the settings.
    cluster.kernel.onEventOf('raft.snapshot', ({ machine }) => {
      for (const seen of this.seen) if (seen.running.name === machine) this.follow(seen);
    });
  }

  /** Call after every event. Throws `Violation`. */
  observe(): void {
    if (this.listed !== this.runningManagers.running) {
      this.listed = this.runningManagers.running;
      this.seen = this.listed.map((running) => ({ running, ...logPositionOf(running.raft) }));
    }
    for (const seen of this.seen) this.follow(seen);
    if (this.violation) throw this.violation;
  }

  /** Only records a violation, which must not unwind through the engine. */
  private follow(seen: LogPosition): void {
    const { name, raft } = seen.running;
    if (seen.applied === raft.log.applied && seen.snapshot === (raft.log.snapshot?.index ?? 0)) return;
    if (!this.restored.delete(name)) this.violation ??= this.check(seen);
    Object.assign(seen, logPositionOf(raft));
  }

  private check(before: LogPosition): Violation | null {
    const { name, manager, raft } = before.running;
    const [swarm] = manager.state.store.tables.cluster.values();
    if (!swarm || raft.log.pendingSnapshot !== null || this.cluster.hardware.machine(name).disk.full) return null;
    const { snapshotInterval: interval, logEntriesForSlowFollowers: kept } = swarm.spec.raft;
    const { applied, offset, snapshot } = logPositionOf(raft);
    const wrong = (what: string): Violation =>
      new Violation(
        RULE,
        `${name} ${what}; snapshots are due every ${interval} entries, with ${kept} kept behind them`,
      );
    if (interval > 0 && applied - snapshot >= interval)
      return wrong(`has applied ${applied}, its snapshot is at ${snapshot}`);
    if (snapshot === before.snapshot) return null;
    if (interval === 0 || snapshot - before.snapshot < interval)
      return wrong(`makes a snapshot at ${snapshot}, after one at ${before.snapshot}`);
    if (offset !== Math.max(before.offset, snapshot - kept))
      return wrong(`keeps the entries after ${offset} for a snapshot at ${snapshot}`);
    return null;
  }
}

function logPositionOf({ log }: RaftState): Omit<LogPosition, 'running'> {
  return { applied: log.applied, offset: log.offset, snapshot: log.snapshot?.index ?? 0 };
}
