/**
 * I8: a committed entry is on the disks of a majority of the active configuration. I11: a leader's matchIndex never
 * decreases within a term and never exceeds the prefix that the member really shares, and nextIndex is greater. R9: an
 * entry that a majority holds is committed. (Raft 5.3, 5.4.2)
 */
import type { Configuration } from '../../../engine/raft/configuration.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import type { Entry, RaftId } from '../../../engine/raft/types.ts';
import { Violation } from '../violation.ts';
import { isDurable, type KnownConfiguration, type Member, majority, type RaftRecord, termIn } from './raft-record.ts';

interface ObservedLeader {
  term: number;
  readonly match: Map<RaftId, number>;
  /**
   * The configuration index. The next field repeats `match` in member order, which detects the common unchanged case
   * without lookups.
   */
  configuration: number;
  matches: number[];
}

/** Returns true if no match index has moved and no majority is ahead of the commit index. */
function isProgressUnchanged({ configuration, matches }: ObservedLeader, state: RaftState): boolean {
  if (configuration !== state.configuration.index || matches.length !== state.progress.size) return false;
  let place = 0;
  let ahead = 0;
  for (const { match, next } of state.progress.values()) {
    if (match !== matches[place++] || next <= match) return false;
    if (match > state.log.commit) ahead++;
  }
  return ahead < majority(place);
}

export class ReplicationRules {
  private readonly record: RaftRecord;
  private readonly leaders = new Map<RaftId, ObservedLeader>();

  constructor(record: RaftRecord) {
    this.record = record;
  }

  /**
   * I8 for the newest committed entry. If the membership has just changed, a majority of any of `configurations` is
   * enough.
   */
  committed(entry: Entry, configurations: readonly (KnownConfiguration | Configuration | undefined)[]): void {
    let most = '';
    for (const configuration of configurations) {
      if (!configuration) continue;
      const { members } = configuration;
      let holders = 0;
      for (const id of members.keys()) if (this.holds(id, entry)) holders++;
      if (holders >= majority(members.size)) return;
      most = `${holders} of ${members.size} disks`;
    }
    if (most === '') return;
    throw new Violation('I8 committed is durable', `(${entry.term},${entry.index}) is committed, and on ${most}`);
  }

  /** A member counts as holding the entry if it has lost its disk, or cleared it after being removed. */
  private holds(id: RaftId, entry: Entry): boolean {
    const { record } = this;
    const durable = record.durableOf(id);
    if (durable !== null && isDurable(durable, entry)) return true;
    const newest = record.configurations[record.configurations.length - 1];
    return (durable === null && record.lost.has(id)) || newest!.removed.has(id);
  }

  /** I8 for earlier commits. Call when a log has shrunk or a member has restarted. */
  checkStillThere(): void {
    const { record } = this;
    const top = record.committed.get(record.highestCommitted);
    if (!top) return;
    const configurations = record.configurations.slice(-2);
    this.committed(top.entry, configurations);
  }

  /** I11. Call for each leader after every event. */
  checkLeader({ id, state }: Member): void {
    let seen = this.leaders.get(id);
    if (!seen || seen.term !== state.term) {
      seen = { term: state.term, match: new Map(), configuration: -1, matches: [] };
      this.leaders.set(id, seen);
    }
    if (isProgressUnchanged(seen, state)) return;
    seen.configuration = state.configuration.index;
    seen.matches = [];
    let ahead = 0;
    for (const [peer, { match, next }] of state.progress) {
      seen.matches.push(match);
      const before = seen.match.get(peer);
      if (match > state.log.commit) ahead++;
      if (match === before && next > match) continue;
      if (before !== undefined && match < before)
        throw new Violation('I11 book-keeping', `${id} took the match of ${peer} back from ${before} to ${match}`);
      if (next <= match)
        throw new Violation(
          'I11 book-keeping',
          `${id} would send ${next} next to ${peer}, which matches up to ${match}`,
        );
      seen.match.set(peer, match);
      this.checkMatch(id, state.term, peer, match);
    }
    if (ahead >= majority(state.progress.size)) checkCommitted(id, state);
    if (seen.match.size === state.progress.size) return;
    for (const peer of seen.match.keys()) if (!state.progress.has(peer)) seen.match.delete(peer);
  }

  /** A member that has moved to a later term need not match an old leader's log. */
  private checkMatch(leader: RaftId, term: number, peer: RaftId, match: number): void {
    const mine = this.record.running().find(({ id }) => id === leader)!;
    const expected = termIn(mine.state, match);
    const durable = this.record.durableOf(peer);
    if (expected === undefined || match === 0 || durable === null) return;
    // A member that a newer leader has removed has cleared its disk.
    if (this.record.configurations[this.record.configurations.length - 1]?.removed.has(peer)) return;
    const running = this.record.running().find(({ id }) => id === peer);
    if ((running?.state.term ?? durable.hardState.term) > term) return;
    if (isDurable(durable, { index: match, term: expected } as Entry)) return;
    throw new Violation(
      'I11 book-keeping',
      `${leader} takes ${peer} to hold (${expected},${match}), which its disk does not have`,
    );
  }

  /** I11: leaders must not count entries that are gone. Call when a log has shrunk or a member has restarted. */
  checkCounted(peer: RaftId): void {
    for (const { id, state } of this.record.running()) {
      if (state.role !== 'leader') continue;
      const match = state.progress.get(peer)?.match;
      if (match !== undefined) this.checkMatch(id, state.term, peer, match);
    }
  }
}

/** A leader commits the highest entry of its own term that it knows a majority to hold. */
function checkCommitted(id: RaftId, { progress, log, term }: RaftState): void {
  const held = Array.from(progress.values(), ({ match }) => match).sort((a, b) => b - a);
  const index = held[majority(held.length) - 1] ?? 0;
  if (index <= log.commit || log.entries[index - log.offset - 1]?.term !== term) return;
  throw new Violation(
    'R9 what a majority holds is committed',
    `${id} knows that a majority holds ${index}, and has committed ${log.commit} only`,
  );
}
