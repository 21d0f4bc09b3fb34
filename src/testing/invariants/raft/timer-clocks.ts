/** The time that each machine's Raft timers have seen: a hold leaves ticks out, and `raft-tick` adds some. */
import type { Cluster } from '../../../engine/cluster.ts';
import { RAFT_TIMING, type RaftNode } from '../../../engine/manager/raft-node.ts';
import type { Micros } from '../../../protocol/events.ts';

export class TimerClocks {
  private readonly cluster: Cluster;
  private readonly ticksAhead = new Map<string, number>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** It moves by whole ticks, so a span is off by less than one tick, just as without a hold. */
  now(machine: string): Micros {
    const { now, start } = this.cluster;
    return now + (this.ticksAhead.get(machine) ?? 0) * RAFT_TIMING[start.profile].tick;
  }

  watch(machine: string, node: RaftNode): void {
    const { tick, extraTick } = node;
    const add = (ticks: number): void => void this.ticksAhead.set(machine, (this.ticksAhead.get(machine) ?? 0) + ticks);
    node.tick = () => {
      if (this.cluster.hardware.state.raftHold) add(-1);
      tick.call(node);
    };
    node.extraTick = () => {
      add(1);
      extraTick.call(node);
    };
  }
}
