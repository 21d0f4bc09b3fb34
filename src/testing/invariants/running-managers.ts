/**
 * Which managers run and what has just been sent: looked up once after every event, for all checkers. While nobody has started or
 * stopped, `running` is the same list.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { Manager } from '../../engine/manager/manager.ts';
import { GOSSIP_PORT } from '../../engine/network/gossip/messages.ts';
import type { RaftState } from '../../engine/raft/state.ts';

export interface RunningManager {
  readonly name: string;
  readonly manager: Manager;
  /** Of this life of its raft member. */
  readonly raft: RaftState;
}

export class Roster {
  /** In the order of the machines. */
  running: readonly RunningManager[] = [];
  /** Messages that have left since the last look, oldest first; not those of gossip. */
  sent: readonly Envelope[] = NONE;
  /** Those of them that go between members of the raft group. */
  sentByRaft: readonly Envelope[] = NONE;
  /**
   * Since the last look there was nothing but gossip that told nobody anything new: one of its timers or packets, which sent no other
   * message and left nothing in the trace. Half of all events are so, and they do not reach managers or agents.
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

  /** To be told when a packet of gossip arrives. */
  gossipArrives(): void {
    this.hasGossipArrived = true;
  }

  /** To be called after every event, before the checkers. */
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

export const isGossip = ({ port, quiet }: Envelope): boolean => quiet && port === GOSSIP_PORT;
const isRaft = ({ kind }: Envelope): boolean => kind.startsWith('raft.');
