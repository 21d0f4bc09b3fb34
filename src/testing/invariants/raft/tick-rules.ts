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
  readonly look: boolean;
  readonly stays: boolean;
}

export class LeaderTime {
  private readonly raft: Raft;
  /** The term for which ticks are being counted. */
  private term: number;
  private sinceHeartbeat: number;
  private sinceLook: number;

  constructor(raft: Raft) {
    this.raft = raft;
    const { state } = raft;
    this.term = state.role === 'leader' ? state.term : 0;
    this.sinceHeartbeat = state.heartbeatElapsed;
    this.sinceLook = state.electionElapsed;
  }

  /** Records the start of a leadership transfer, which may take one election timeout. */
  handsOver(): void {
    this.followTerm();
    this.sinceLook = 0;
  }

  /** Call before each tick of a leader. */
  passes(): DueAtTick {
    const { state, config } = this.raft;
    this.followTerm();
    const heartbeats = ++this.sinceHeartbeat === config.heartbeatTicks;
    if (heartbeats) this.sinceHeartbeat = 0;
    const look = ++this.sinceLook === config.electionTicks;
    if (look) this.sinceLook = 0;
    return { heartbeats, look, stays: !look || !config.checkQuorum || hearsMajority(state, config.id) };
  }

  /** Resets the counters when the member leads a new term. */
  private followTerm(): void {
    const { term } = this.raft.state;
    if (this.term === term) return;
    this.term = term;
    this.sinceHeartbeat = 0;
    this.sinceLook = 0;
  }
}

function hearsMajority({ progress }: RaftState, self: string): boolean {
  const heard = [...progress].filter(([id, { recentActive }]) => id === self || recentActive);
  return heard.length >= majority(progress.size);
}
