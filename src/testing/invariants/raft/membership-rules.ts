/**
 * I13: at most one membership change is pending, and none is accepted before the leader has committed an entry of its
 * own term. The active configuration is that of the last applied change. Leadership is never transferred to a member
 * that is being removed. (Raft thesis 4; raft-dev 2015)
 * I14: a snapshot represents exactly the applied prefix: index, term, members and removed members. (Raft 7)
 */
import type { Configuration } from '../../../engine/raft/configuration.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import type { Entry, Message, RaftId, Snapshot } from '../../../engine/raft/types.ts';
import type { Micros } from '../../../protocol/events.ts';
import { Violation } from '../violation.ts';
import type { ObservedMember } from './observed-member.ts';
import { type Member, type RaftRecord, termIn } from './raft-record.ts';

export class MembershipRules {
  private readonly record: RaftRecord;
  private readonly judged = new WeakSet<Snapshot>();
  private readonly removals = new Map<
    RaftId,
    { at: Micros; removed: ReadonlySet<RaftId>; before: ReadonlySet<RaftId> }
  >();
  /** Messages that were created before their sender knew of a removal, and have been waiting for its disk. */
  private readonly older = new WeakSet<Message>();

  constructor(record: RaftRecord) {
    this.record = record;
  }

  /** Checks a membership change that a leader has just appended. Call before the new entries are recorded. */
  appended({ id, state }: Member, seen: ObservedMember): void {
    if (state.role !== 'leader' || seen.incarnation === null) return;
    const { log, term } = state;
    const from = seen.term === term && seen.role === 'leader' ? seen.last + 1 : log.offset + log.entries.length;
    for (let index = Math.max(from, log.offset + 1); index <= log.offset + log.entries.length; index++) {
      const entry = log.entries[index - log.offset - 1]!;
      if (entry.type === 'conf' && entry.term === term) this.accepted(id, state, entry);
    }
  }

  private accepted(id: RaftId, state: RaftState, entry: Entry): void {
    const { log, term } = state;
    for (let index = log.commit + 1; index < entry.index; index++) {
      if (index > log.offset && log.entries[index - log.offset - 1]?.type === 'conf')
        throw new Violation(
          'I13 membership',
          `${id} accepts a change of the members at ${entry.index} while that at ${index} is not committed`,
        );
    }
    if (entry.type === 'conf' && isRemovalOf(entry, id))
      throw new Violation('I13 membership', `${id} leads, and takes itself out of the group at ${entry.index}`);
    const own = Math.min(log.commit, entry.index - 1);
    if (termIn(state, own) !== term)
      throw new Violation(
        'I13 membership',
        `${id} accepts a change of the members at ${entry.index} in term ${term}, in which it has committed nothing`,
      );
  }

  changed(member: Member, seen: ObservedMember): void {
    const { id, state } = member;
    const { configuration, log } = state;
    this.noteRemoved(member, seen.incarnation !== state);
    if (
      log.pendingSnapshot === null &&
      (seen.applied !== log.applied || seen.configurationIndex !== configuration.index)
    )
      this.checkInForce(id, configuration, log.applied);
    const { snapshot } = log;
    if (snapshot !== null && !this.judged.has(snapshot)) {
      this.judged.add(snapshot);
      this.checkSnapshot(id, snapshot);
    }
  }

  /**
   * Returns the removals that a member knew before the last event. Messages sent in the same event as a change precede
   * it.
   */
  private knewRemoved(id: RaftId): ReadonlySet<RaftId> {
    const known = this.removals.get(id);
    return known ? (known.at === this.record.cluster.now ? known.before : known.removed) : new Set();
  }

  private noteRemoved({ id, state }: Member, isNewIncarnation: boolean): void {
    const { removed } = state.configuration;
    const known = isNewIncarnation ? undefined : this.removals.get(id);
    if (known?.removed.size === removed.size) return;
    const open = this.record.runningManagers.running.find(({ raft }) => raft === state)?.manager.raftNode.state.open;
    for (const message of open?.ready.messages ?? []) this.older.add(message);
    this.removals.set(id, {
      at: this.record.cluster.now,
      removed: new Set(removed),
      before: known?.removed ?? new Set(),
    });
  }

  private checkInForce(id: RaftId, { members, removed }: Configuration, applied: number): void {
    const known = this.record.configurationAt(applied);
    if (known && !(sameIds(known.members, members) && sameIds(known.removed, removed)))
      throw new Violation(
        'I13 membership',
        `${id} goes by ${list(members.keys())} without ${list(removed)} at ${applied}; the log says ${list(known.members)} without ${list(known.removed)}`,
      );
  }

  private checkSnapshot(id: RaftId, { index, term, members, removed }: Snapshot): void {
    const { committed } = this.record;
    const wrong = (what: string): Violation =>
      new Violation('I14 snapshot', `the snapshot of ${id} at ${index} ${what}`);
    if (index > this.record.highestCommitted)
      throw wrong(`is beyond what is committed (${this.record.highestCommitted})`);
    const entry = committed.get(index)?.entry;
    if (entry && entry.term !== term) throw wrong(`has term ${term}, the entry there ${entry.term}`);
    const known = this.record.configurationAt(index);
    if (!known) return;
    const ids = members.map(({ raftId }) => raftId);
    if (!sameIds(known.members, new Set(ids)))
      throw wrong(`has the members ${list(ids)}, the log ${list(known.members)}`);
    if (!sameIds(known.removed, new Set(removed)))
      throw wrong(`has the removed members ${list(removed)}, the log ${list(known.removed)}`);
  }

  /** A leader transfers leadership only to a member that stays. Call after every event. */
  checkTransferee({ id, state: { leadTransferee, configuration, log } }: Member): void {
    if (leadTransferee === null) return;
    if (configuration.members.has(leadTransferee) && !isLeaving(log, leadTransferee)) return;
    throw new Violation('I13 membership', `${id} hands over to ${leadTransferee}, which is leaving the group`);
  }

  /** Checks an outgoing message. */
  sent(message: Message): void {
    if (this.knewRemoved(message.from).has(message.to) && message.type !== 'member-removed' && !this.older.has(message))
      throw new Violation(
        'R6 who was removed is told so',
        `${message.from} sends a ${message.type} to ${message.to}, which is out of the group`,
      );
    if (message.type !== 'timeout-now') return;
    const leader = this.record.running().find(({ id }) => id === message.from);
    if (!leader) return;
    const { configuration, log } = leader.state;
    if (isLeaving(log, message.to) || !configuration.members.has(message.to))
      throw new Violation('I13 membership', `${message.from} tells ${message.to} to lead, which is leaving the group`);
  }
}

/** Returns true if the log has an unapplied removal of the member. */
function isLeaving({ entries, applied }: RaftState['log'], id: RaftId): boolean {
  return entries.some((entry) => entry.index > applied && isRemovalOf(entry, id));
}

function isRemovalOf(entry: Entry, id: RaftId): boolean {
  return entry.type === 'conf' && entry.change.type === 'remove' && entry.change.raftId === id;
}

function sameIds(a: ReadonlySet<RaftId>, b: { readonly size: number; has(id: RaftId): boolean }): boolean {
  if (a.size !== b.size) return false;
  for (const id of a) if (!b.has(id)) return false;
  return true;
}

function list(ids: Iterable<RaftId>): string {
  return `{${[...ids].map((id) => id.slice(0, 5)).join(' ')}}`;
}
