/**
 * Counts a leader's ticks independently to predict its timed actions. It sends heartbeats at a fixed interval. After
 * each election timeout it checks who has responded (thesis 6.2) and aborts a pending leadership transfer (thesis
 * 3.10).
 */
import type { Raft } from '../../../engine/raft/raft.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import { majority } from './raft-record.ts';

/** The actions that are due at a tick. */
export interface DueAtTick {
  readonly heartbeats: boolean;
  /** True if an election timeout has passed. */
  readonly checksQuorum: boolean;
  readonly stays: boolean;
}

export class LeaderTicks {
  private readonly raft: Raft;
  /** The term for which ticks are being counted. */
  private term: number;
  private sinceHeartbeat: number;
  private sinceQuorumCheck: number;

  constructor(raft: Raft) {
    this.raft = raft;
    const { state } = raft;
    this.term = state.role === 'leader' ? state.term : 0;
    this.sinceHeartbeat = state.heartbeatElapsed;
    this.sinceQuorumCheck = state.electionElapsed;
  }

  /** Records the start of a leadership transfer, which may take one election timeout. */
  startTransfer(): void {
    this.followTerm();
    this.sinceQuorumCheck = 0;
  }

  /** Call before each tick of a leader. */
  tick(): DueAtTick {
    const { state, config } = this.raft;
    this.followTerm();
    const heartbeats = ++this.sinceHeartbeat === config.heartbeatTicks;
    if (heartbeats) this.sinceHeartbeat = 0;
    const checksQuorum = ++this.sinceQuorumCheck === config.electionTicks;
    if (checksQuorum) this.sinceQuorumCheck = 0;
    return { heartbeats, checksQuorum, stays: !checksQuorum || !config.checkQuorum || hearsMajority(state, config.id) };
  }

  /** Resets the counters when the member leads a new term. */
  private followTerm(): void {
    const { term } = this.raft.state;
    if (this.term === term) return;
    this.term = term;
    this.sinceHeartbeat = 0;
    this.sinceQuorumCheck = 0;
  }
}

function hearsMajority({ progress }: RaftState, self: string): boolean {
  const heard = [...progress].filter(([id, { recentActive }]) => id === self || recentActive);
  return heard.length >= majority(progress.size);
}
