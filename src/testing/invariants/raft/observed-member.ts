/** A member's state at the last check, which makes checks cheap while nothing changes. */
import type { RaftState } from '../../../engine/raft/state.ts';
import type { Entry, RaftId, Role, Snapshot } from '../../../engine/raft/types.ts';
import type { Member } from './raft-record.ts';

export interface ObservedMember {
  /** The state object of the member's incarnation; a restart creates a new one. Null before the first check. */
  incarnation: RaftState | null;
  term: number;
  role: Role;
  vote: RaftId | null;
  last: number;
  lastEntry: Entry | undefined;
  commit: number;
  applied: number;
  configurationIndex: number;
  snapshot: Snapshot | null;
  /** The entries examined so far, by index. */
  readonly entries: Map<number, Entry>;
}

export function unseen(): ObservedMember {
  return {
    incarnation: null,
    term: 0,
    role: 'follower',
    vote: null,
    last: 0,
    lastEntry: undefined,
    commit: 0,
    applied: 0,
    configurationIndex: 0,
    snapshot: null,
    entries: new Map(),
  };
}

export function isUnchanged(seen: ObservedMember, { state }: Member): boolean {
  const { log } = state;
  const { entries } = log;
  return (
    seen.incarnation === state &&
    seen.term === state.term &&
    seen.commit === log.commit &&
    seen.applied === log.applied &&
    seen.last === log.offset + entries.length &&
    seen.lastEntry === entries.at(-1) &&
    seen.role === state.role &&
    seen.vote === state.vote &&
    seen.configurationIndex === state.configuration.index &&
    seen.snapshot === log.snapshot
  );
}

export function remember(seen: ObservedMember, { state }: Member): void {
  const { log } = state;
  seen.incarnation = state;
  seen.term = state.term;
  seen.role = state.role;
  seen.vote = state.vote;
  seen.last = log.offset + log.entries.length;
  seen.lastEntry = log.entries.at(-1);
  seen.commit = log.commit;
  seen.applied = log.applied;
  seen.configurationIndex = state.configuration.index;
  seen.snapshot = log.snapshot;
}
