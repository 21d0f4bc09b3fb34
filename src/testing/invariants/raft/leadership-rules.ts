/**
 * Checks leader stability against the messages that really arrived (Raft 5.2; thesis 4.2.3, 6.2, 9.6):
 *
 * - a member campaigns only when told to, or an election timeout after its last leader message, vote, campaign or
 * start;
 * - a member that hears from its leader grants no vote, except in a leadership transfer;
 * - a leader steps down within two election timeouts of losing its quorum (CheckQuorum), and not while it has one;
 * - with pre-vote, the term rises only if a majority hears from no leader;
 * - a manager that serves requests is the leader and has caught up.
 *
 * Times are in ticks of the member's own clock, less one tick because a timer starts between two ticks.
 */
import type { Envelope } from '../../../engine/hardware/hardware.ts';
import { RAFT_TIMING } from '../../../engine/manager/raft-node.ts';
import type { Message, RaftId } from '../../../engine/raft/types.ts';
import type { Micros } from '../../../protocol/events.ts';
import { Violation } from '../violation.ts';
import type { ObservedMember } from './observed-member.ts';
import { type Member, majority, type RaftRecord, termIn } from './raft-record.ts';
import type { TimerClocks } from './timer-clocks.ts';

/** The recent contacts of one member, by the clock of its timers. */
interface Contacts {
  /** When this incarnation started. */
  began: Micros;
  /** When it last heard from the leader of its term. The next field is that term. */
  leader: Micros;
  leaderTerm: number;
  /** When it last voted for another member. */
  voted: Micros;
  /** When it last began an election. */
  campaigned: Micros;
  /** The term in which leadership was transferred to it. */
  transferTerm: number;
  /** When it became leader. */
  leads: Micros;
  /** For a leader: when each member last responded in this term, or when it was added. */
  peers: Map<RaftId, Micros>;
  /** When its daemon was last frozen. */
  frozenUntil: Micros;
}

const NEVER = Number.NEGATIVE_INFINITY;
/** How long a health check response stays valid. `swarmkit: transport/peer.go` */
const HEALTH_TIME: Micros = 3_000_000;

const answers = ({ type }: Message): boolean => type === 'append-reply' || type === 'heartbeat-reply';

export class LeadershipRules {
  private readonly record: RaftRecord;
  private readonly clocks: TimerClocks;
  /** The machine that the user has timed out since the last check. */
  private timedOut: string | undefined;
  private readonly contacts = new Map<RaftId, Contacts>();
  /** Campaigns started by a leadership transfer, by candidate and term. */
  private readonly forced = new Set<string>();
  /** The members that had no active leader when asked for a pre-vote, by candidate and proposed term. */
  private readonly leaderless = new Map<string, Set<RaftId>>();
  /** The highest clock rate that each machine has had. */
  private readonly fastest = new Map<string, number>();
  private nextCheck: Micros = 0;
  private readonly serving = new Map<string, object>();
  /** When each machine last answered another's health check. */
  private readonly answered = new Map<string, Micros>();
  private readonly firstCheck: Micros;

  constructor(record: RaftRecord, clocks: TimerClocks) {
    this.clocks = clocks;
    this.firstCheck = record.cluster.now;
    this.record = record;
    const { hardware, kernel } = record.cluster;
    const deliver = hardware.onMessage;
    hardware.onMessage = (envelope) => {
      this.arrived(envelope);
      deliver(envelope);
    };
    kernel.onEventOf('input.fault', ({ machine, data }) => {
      if (data?.kind === 'raft-timeout') this.timedOut = machine;
      if (data?.kind === 'clock-rate')
        this.fastest.set(machine!, Math.max(data.rate as number, this.fastest.get(machine!) ?? 1));
    });
    kernel.onEventOf('daemon.resumed', ({ machine }) => {
      for (const member of record.running())
        if (member.machine === machine) this.of(member.id).frozenUntil = clocks.now(machine);
    });
  }

  private get now(): Micros {
    return this.record.cluster.now;
  }

  private nowOf(id: RaftId): Micros {
    return this.clocks.now(this.record.machineOf.get(id) ?? '');
  }

  private of(id: RaftId): Contacts {
    let contacts = this.contacts.get(id);
    if (!contacts) {
      const now = this.nowOf(id);
      contacts = {
        began: now,
        leader: NEVER,
        leaderTerm: 0,
        voted: NEVER,
        campaigned: NEVER,
        transferTerm: 0,
        leads: now,
        peers: new Map(),
        frozenUntil: NEVER,
      };
      this.contacts.set(id, contacts);
    }
    return contacts;
  }

  private arrived({ kind, payload, from, to: machine }: Envelope): void {
    if (!kind.startsWith('raft.')) return;
    if (kind === 'raft.health-reply') this.answered.set(`${machine} ${from}`, this.now);
    const { message } = payload as { message?: Message };
    if (!message) return;
    if (message.type === 'vote-request' && message.force) this.forced.add(`${message.from},${message.term}`);
    const member = this.record.running().find(({ id }) => id === message.to);
    if (member?.machine !== machine) return;
    const contacts = this.of(message.to);
    const { term, role } = member.state;
    if (message.type === 'append' || message.type === 'heartbeat' || message.type === 'snapshot') {
      if (message.term < term || role === 'leader') return;
      contacts.leader = this.clocks.now(machine);
      contacts.leaderTerm = message.term;
    } else if (message.type === 'timeout-now') contacts.transferTerm = message.term;
    else if (message.type === 'pre-vote-request') this.askedForPreVote(member, message);
    else if (role === 'leader' && message.term === term && answers(message))
      contacts.peers.set(message.from, this.clocks.now(machine));
  }

  /** Returns the election timeout in ticks, and the longest and shortest duration of a tick. */
  private timing(machine: string): { ticks: number; longest: Micros; shortest: Micros } {
    const { cluster } = this.record;
    const { tick, electionTicks } = RAFT_TIMING[cluster.start.profile];
    const rate = cluster.kernel.state.rates.get(machine)?.rate ?? 1;
    return {
      ticks: electionTicks,
      longest: tick / Math.min(rate, 1),
      shortest: tick / (this.fastest.get(machine) ?? 1),
    };
  }

  changed(member: Member, seen: ObservedMember): void {
    const { id, machine, state } = member;
    const contacts = this.of(id);
    // Nothing is known about the time before the first check.
    if (seen.incarnation === null) contacts.began = NEVER;
    else if (seen.incarnation !== state)
      this.contacts.set(id, {
        ...contacts,
        began: this.clocks.now(machine),
        leader: NEVER,
        transferTerm: 0,
        peers: new Map(),
      });
    const mine = this.of(id);
    const isNewVote = seen.incarnation === state && state.vote !== null && state.vote !== id;
    if (isNewVote && (state.vote !== seen.vote || state.term !== seen.term)) this.gaveVote(member, seen, mine);
    const campaigns = state.role === 'candidate' || state.role === 'pre-candidate';
    const wasAsking = seen.role === 'pre-candidate' && state.role === 'candidate' && seen.incarnation === state;
    if (state.role === 'candidate' && seen.incarnation === state && seen.term < state.term)
      this.checkTermIncrease(member, seen);
    if (campaigns && !wasAsking && (seen.term !== state.term || seen.role !== state.role)) this.campaigns(member, mine);
    if (state.role === 'leader' && (seen.role !== 'leader' || seen.term !== state.term)) {
      mine.leads = this.clocks.now(machine);
      mine.peers = new Map();
    }
    this.checkRemoval(member, seen);
    if (seen.incarnation === state && seen.role === 'leader' && state.role !== 'leader' && seen.term === state.term)
      this.steppedDown(member, mine);
    if (state.role === 'leader')
      for (const peer of state.configuration.members.keys())
        if (!mine.peers.has(peer)) mine.peers.set(peer, this.clocks.now(machine));
  }

  private campaigns({ id, machine, state }: Member, contacts: Contacts): void {
    const quiet =
      this.clocks.now(machine) - Math.max(contacts.began, contacts.leader, contacts.voted, contacts.campaigned);
    contacts.campaigned = this.clocks.now(machine);
    // Its leader's lease ends with its timer, even if a pre-vote leaves it in that term.
    if (this.timedOut === machine) contacts.leader = NEVER;
    const { ticks, shortest } = this.timing(machine);
    const wasTold =
      this.timedOut === machine || contacts.transferTerm === state.term || contacts.transferTerm === state.term - 1;
    if (wasTold || state.configuration.members.size === 1 || quiet >= (ticks - 1) * shortest) return;
    throw new Violation(
      'R1 elections have a cause',
      `${id} begins an election in term ${state.term} after ${quiet / 1e6} s of quiet`,
    );
  }

  private askedForPreVote(member: Member, { from, term }: Message): void {
    if (member.state.role === 'leader' || this.hasActiveLeader(member)) return;
    const key = `${from},${term}`;
    const unled = this.leaderless.get(key);
    if (unled) unled.add(member.id);
    else this.leaderless.set(key, new Set([member.id]));
  }

  /** Returns true if the member has heard from the leader of its term within an election timeout. */
  private hasActiveLeader({ id, machine, state }: Member): boolean {
    const { leader, leaderTerm } = this.of(id);
    const { ticks, shortest } = this.timing(machine);
    return (
      state.leader !== null && leaderTerm === state.term && this.clocks.now(machine) - leader < (ticks - 1) * shortest
    );
  }

  /**
   * With pre-vote, a term rises only if a majority including the candidate had no active leader when asked. An old
   * leader may have been heard since.
   */
  private checkTermIncrease({ id, state }: Member, seen: ObservedMember): void {
    if (!this.record.cluster.start.preVote || this.of(id).transferTerm === seen.term) return;
    const { members } = state.configuration;
    let unled = 1;
    for (const other of this.leaderless.get(`${id},${state.term}`) ?? [])
      if (other !== id && members.has(other)) unled++;
    if (unled >= majority(members.size)) return;
    throw new Violation(
      'R5 terms rise only with a majority',
      `${id} moves to term ${state.term}, though only ${unled} of ${members.size} members heard no leader when it asked them`,
    );
  }

  private gaveVote({ id, machine, state }: Member, seen: ObservedMember, contacts: Contacts): void {
    contacts.voted = this.clocks.now(machine);
    this.checkReachable(machine, state.vote!);
    const { ticks, shortest } = this.timing(machine);
    const isHearing =
      contacts.leaderTerm === seen.term && this.clocks.now(machine) - contacts.leader < (ticks - 1) * shortest;
    if (!isHearing || this.forced.has(`${state.vote},${state.term}`)) return;
    throw new Violation(
      'R2 no vote away from a leader that is heard',
      `${id} votes for ${state.vote} in term ${state.term}; it heard the leader of term ${seen.term} ${(this.clocks.now(machine) - contacts.leader) / 1e6} s ago`,
    );
  }

  /** A candidate that others cannot reach must not be elected, so a voter health-checks it before granting a vote. */
  private checkReachable(machine: string, candidate: RaftId): void {
    const other = this.record.machineOf.get(candidate);
    if (other === undefined || this.now - (this.answered.get(`${machine} ${other}`) ?? NEVER) < HEALTH_TIME) return;
    throw new Violation(
      'R7 votes go to those that can be reached',
      `${machine} votes for ${candidate} on ${other}, which has not told it that it is there`,
    );
  }

  /**
   * A member is removed only if the remaining members that responded recently form a majority. SwarmKit counts every
   * member that accepted its last message (`raft.go CanRemoveMember`, `transport/peer.go`). That is the leader's view
   * when it proposes the removal and may be stale, so this check allows an election timeout. A vote request does not
   * count as a response.
   */
  private checkRemoval({ id, machine, state }: Member, seen: ObservedMember): void {
    const { log, configuration } = state;
    if (seen.incarnation !== state || seen.role !== 'leader' || seen.term !== state.term) return;
    for (let index = seen.last + 1; index <= log.offset + log.entries.length; index++) {
      const entry = log.entries[index - log.offset - 1];
      if (entry?.type !== 'conf' || entry.change.type !== 'remove') continue;
      const { raftId } = entry.change;
      const left = new Map([...configuration.members].filter(([peer]) => peer !== raftId));
      const { ticks, longest } = this.timing(machine);
      // A leader that was frozen acts on the responses from before the freeze.
      if (this.clocks.now(machine) - this.of(id).frozenUntil < 2 * ticks * longest) continue;
      // With the paper's timing, a call takes longer to time out than an election.
      const within = Math.max(ticks * longest, HEALTH_TIME);
      if (this.reached(id, left, this.of(id), within) >= majority(left.size)) continue;
      throw new Violation(
        'I13 a removal leaves a majority',
        `${id} takes out ${raftId}, and hears no majority of the ${left.size} members that are left`,
      );
    }
  }

  /** CheckQuorum considers the last election timeout. A member that was just added counts as active. */
  private steppedDown({ id, machine, state }: Member, contacts: Contacts): void {
    const { members } = state.configuration;
    if (state.notifiedRemoved || !members.has(id)) return;
    const { ticks, shortest } = this.timing(machine);
    // Responses before the first check are unknown.
    if (this.clocks.now(machine) - this.firstCheck < ticks * shortest) return;
    const reached = this.reached(id, members, contacts, (ticks - 1) * shortest);
    if (reached < majority(members.size) || this.clocks.now(machine) - contacts.frozenUntil < 2 * ticks * shortest)
      return;
    throw new Violation(
      'R3 a leader with a majority stays',
      `${id} steps down in term ${state.term}, having heard ${reached} of ${members.size} members of late`,
    );
  }

  private reached(id: RaftId, members: ReadonlyMap<RaftId, unknown>, { peers }: Contacts, within: Micros): number {
    let reached = 0;
    for (const peer of members.keys())
      if (peer === id || this.nowOf(id) - (peers.get(peer) ?? NEVER) < within) reached++;
    return reached;
  }

  /**
   * I16: a manager that serves reads and writes is the leader and has applied all entries committed before its term.
   */
  private checkServing(): void {
    for (const { name, manager, raft: state } of this.record.runningManagers.running) {
      const { leading } = manager.state;
      if (!leading || this.serving.get(name) === leading) continue;
      this.serving.set(name, leading);
      if (termIn(state, state.log.applied) !== leading.term)
        throw new Violation(
          'I16 leaders are caught up',
          `${name} begins to serve in term ${leading.term}, and has applied nothing of that term`,
        );
    }
  }

  /** Checks periodically that each leader can reach a majority. */
  observe(members: readonly Member[]): void {
    this.checkServing();
    this.timedOut = undefined;
    const { cluster } = this.record;
    if (this.now < this.nextCheck && cluster.kernel.lastKind !== 'manager.extra-tick') return;
    this.nextCheck = this.now + RAFT_TIMING[cluster.start.profile].tick;
    for (const { id, machine, state } of members) {
      if (state.role !== 'leader' || cluster.kernel.isFrozen(machine)) continue;
      const contacts = this.of(id);
      const { ticks, longest } = this.timing(machine);
      const within = (2 * ticks + 2) * longest;
      if (
        this.clocks.now(machine) - Math.max(contacts.leads, contacts.frozenUntil, this.clockChanged(machine)) <
        within
      )
        continue;
      const reached = this.reached(id, state.configuration.members, contacts, within);
      if (reached >= majority(state.configuration.members.size)) continue;
      throw new Violation(
        'R4 a leader without a majority steps down',
        `${id} has heard ${reached} of ${state.configuration.members.size} members for ${within / 1e6} s and still leads term ${state.term}`,
      );
    }
  }

  /** Returns when the machine's clock rate last changed. */
  private clockChanged(machine: string): Micros {
    return this.record.cluster.hardware.state.machines[machine]!.clock.since;
  }
}
