/**
 * Which managers run and what has just been sent: looked up once after every event, for all checkers. While nobody has started or
 * stopped, `running` is the same list.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { Manager } from '../../engine/manager/manager.ts';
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
  /** Messages that have left since the last look, oldest first. */
  sent: readonly Envelope[] = NONE;
  /** Those of them that go between members of the raft group. */
  sentByRaft: readonly Envelope[] = NONE;
  private readonly cluster: Cluster;
  private nextMessage: number;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.nextMessage = cluster.hardware.state.nextMessage;
    this.look();
  }

  /** To be called after every event, before the checkers. */
  observe(): void {
    if (this.hasChanged()) this.look();
    this.sent = this.nextMessage < this.cluster.hardware.state.nextMessage ? this.takeSent() : NONE;
    this.sentByRaft = this.sent === NONE ? NONE : this.sent.filter(isRaft);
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

  private takeSent(): Envelope[] {
    const { inFlight, nextMessage } = this.cluster.hardware.state;
    const sent: Envelope[] = [];
    for (; this.nextMessage < nextMessage; this.nextMessage++) {
      const envelope = inFlight.get(this.nextMessage);
      if (envelope) sent.push(envelope);
    }
    return sent;
  }
}

const NONE: readonly Envelope[] = [];

const isRaft = ({ kind }: Envelope): boolean => kind.startsWith('raft.');
