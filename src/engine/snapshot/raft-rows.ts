/** A manager's Raft state and newest log entries, as the page shows them. */
import { cached } from '../../lib/cached.ts';
import type { LogEntryView } from '../../protocol/raft-messages.ts';
import type { RaftLogView, RaftView } from '../../protocol/snapshot.ts';
import { entryView } from '../manager/describe-entry.ts';
import { RAFT_TIMING, type RaftNode } from '../manager/raft-node.ts';
import { durableRaft, hasRaftLog } from '../manager/raft-node-state.ts';
import { lastIndex, type RaftLog } from '../raft/log.ts';
import { restoredState } from '../raft/state.ts';
import type { Entry } from '../raft/types.ts';

/** How many of a manager's newest log entries the snapshot includes. */
const ENTRIES_SHOWN = 12;

export class RaftRows {
  /** Entries are immutable, so each is described once. */
  private readonly entries = new WeakMap<Entry, LogEntryView>();
  private readonly hostOf: (nodeId: string) => string | null;

  constructor(hostOf: (nodeId: string) => string | null) {
    this.hostOf = hostOf;
  }

  viewOf(node: RaftNode): RaftView {
    const { raft, state } = node;
    const { role, term, vote, leader, log, votes, progress } = raft.state;
    const tick = node.tickLength;
    const base = RAFT_TIMING[state.profile].electionTicks;
    const { electionElapsed, randomizedElectionTimeout } = raft.state;
    const timeout = randomizedElectionTimeout * tick;
    const ends = state.lastTick + Math.max(0, randomizedElectionTimeout - electionElapsed) * tick;
    const nameOf = (id: string): string => node.machineOf(id) ?? id;
    const granted: string[] = [];
    const rejected: string[] = [];
    for (const [id, yes] of votes) (yes ? granted : rejected).push(nameOf(id));
    const peers: RaftView['peers'] = [];
    if (role === 'leader') {
      for (const [id, { match, next, recentActive }] of progress) {
        if (id === state.raftId) continue;
        peers.push({
          machine: nameOf(id),
          lastHeard: state.peers[id]?.lastHeard ?? 0,
          matchIndex: match,
          nextIndex: next,
          active: recentActive,
        });
      }
    }
    const memberIds = [...raft.state.configuration.members.keys()];
    return {
      raftId: state.raftId,
      role: role === 'pre-candidate' ? 'candidate' : role,
      ...(role === 'pre-candidate' && { preCandidate: true }),
      term,
      votedFor: vote === null ? null : nameOf(vote),
      leader,
      ...(leader !== null && { leaderMachine: nameOf(leader) }),
      ...this.logView(log),
      electionTimerStarted: ends - timeout,
      electionTimeout: timeout,
      electionTimeoutBase: base * tick,
      ...(node.isHeld && { heldAt: electionElapsed * tick }),
      arrivals: state.arrivals,
      votesGranted: role === 'follower' ? [] : granted,
      votesRejected: rejected,
      refusals: state.refusals,
      ...(state.restored && { restored: state.restored }),
      members: memberIds.map(nameOf),
      memberIds,
      peers,
    };
  }

  /** Returns the log with which a manager would start from this disk. */
  storedLogOf(durable: Readonly<Record<string, unknown>>): RaftLogView | null {
    return hasRaftLog(durable) ? this.logView(restoredState(durableRaft(durable)).log) : null;
  }

  private logView(log: RaftLog): RaftLogView {
    return {
      commitIndex: log.commit,
      lastApplied: log.applied,
      lastIndex: lastIndex(log),
      firstIndex: log.offset + 1,
      entries: log.entries
        .slice(-ENTRIES_SHOWN)
        .map((entry) => cached(this.entries, entry, () => entryView(entry, this.hostOf))),
    };
  }
}
