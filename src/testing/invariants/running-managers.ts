/**
 * Collects the running managers and newly sent messages once per event, for all checkers. `running` stays the same
 * array until a manager starts or stops.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { Manager } from '../../engine/manager/manager.ts';
import type { RaftState } from '../../engine/raft/state.ts';

export interface RunningManager {
  readonly name: string;
  readonly manager: Manager;
  /** The state of this incarnation of its Raft member. */
  readonly raft: RaftState;
}

export class RunningManagers {
  /** In the order of the machines. */
  running: readonly RunningManager[] = [];
  /** Messages sent since the last check, oldest first, without gossip. */
  sent: readonly Envelope[] = NONE;
  /** The subset of `sent` that passes between Raft members. */
  sentByRaft: readonly Envelope[] = NONE;
  /**
   * True if the last event was a gossip timer or packet that carried no news, sent no other message and left no trace
   * event. Half of all events are like this, and they do not affect managers or agents.
   */
  wasIdleGossip = false;
  private readonly cluster: Cluster;
  private lastTraced = 0;
  private hasGossipArrived = false;
  private leaving: Envelope[] | null = null;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    cluster.hardware.onSent = (envelope) => {
      if (!isGossip(envelope)) (this.leaving ??= []).push(envelope);
    };
    this.look();
  }

  /** Call when a gossip packet arrives. */
  gossipArrives(): void {
    this.hasGossipArrived = true;
  }

  /** Call after every event, before the checkers. */
  observe(): void {
    const { kernel } = this.cluster;
    this.sent = this.leaving ?? NONE;
    this.sentByRaft = this.leaving === null || this.sent.every(isRaft) ? this.sent : this.sent.filter(isRaft);
    this.leaving = null;
    const { lastId } = kernel.state.trace;
    const wasGossip = this.hasGossipArrived || kernel.lastKind.startsWith('gossip.');
    this.wasIdleGossip = wasGossip && this.sent === NONE && lastId === this.lastTraced;
    this.hasGossipArrived = false;
    this.lastTraced = lastId;
    if (!this.wasIdleGossip && this.hasChanged()) this.look();
  }

  private hasChanged(): boolean {
    const { running } = this;
    let count = 0;
    for (const { swarm } of this.cluster.machines) {
      const { manager } = swarm;
      if (manager === null) continue;
      const known = running[count++];
      if (known?.manager !== manager || known.raft !== manager.raftNode.raft.state) return true;
    }
    return count !== running.length;
  }

  private look(): void {
    const running: RunningManager[] = [];
    for (const { name, swarm } of this.cluster.machines)
      if (swarm.manager) running.push({ name, manager: swarm.manager, raft: swarm.manager.raftNode.raft.state });
    this.running = running;
  }
}

const NONE: readonly Envelope[] = [];

export const isGossip = ({ kind }: Envelope): boolean => kind.startsWith('gossip.');
const isRaft = ({ kind }: Envelope): boolean => kind.startsWith('raft.');
