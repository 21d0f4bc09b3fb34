/**
 * What passing time makes a leader do, with ticks that are counted here: it sends heartbeats after every so many, and after each election
 * time it looks who has answered since the last look (thesis 6.2), and gives up handing over (thesis 3.10).
 */
import type { Raft } from '../../../engine/raft/raft.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import { majority } from './raft-record.ts';

/** What a tick must do. */
export interface DueAtTick {
  readonly heartbeats: boolean;
  /** An election time is over. */
  readonly look: boolean;
  readonly stays: boolean;
}

export class LeaderTime {
  private readonly raft: Raft;
  /** The term in which it leads and the ticks are counted. */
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

  /** It begins to hand leadership over, which may take an election time. */
  handsOver(): void {
    this.followTerm();
    this.sinceLook = 0;
  }

  /** To be called before each tick of a leader. */
  passes(): DueAtTick {
    const { state, config } = this.raft;
    this.followTerm();
    const heartbeats = ++this.sinceHeartbeat === config.heartbeatTicks;
    if (heartbeats) this.sinceHeartbeat = 0;
    const look = ++this.sinceLook === config.electionTicks;
    if (look) this.sinceLook = 0;
    return { heartbeats, look, stays: !look || !config.checkQuorum || hearsMajority(state, config.id) };
  }

  /** Each term that it leads begins anew. */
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
