/** Remembers the recent Raft elections, leaders and membership changes, for the rules and story detectors. */

import type { EventId, Micros, TraceEvent } from '../../../protocol/events.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { Hindrance, StepDown } from '../../../protocol/story.ts';
import { appendBounded, type EventRef, objectId, refOf } from './event-ref.ts';

/** One manager's attempt to be elected. */
export interface Campaign extends EventRef {
  candidate: string;
  term: number;
  /** The leader asked it to take over, so no timer ran out. */
  isHandover: boolean;
  /** The user forced its election timeout. */
  isForced: boolean;
  lastVoteAt: Micros;
  /** The managers that have received its request for a vote. */
  asked: string[];
  /** The command or fault that kept it from hearing its leader. */
  fault: EventId | undefined;
}

/** One manager's time as leader. It begins with the event of its victory. */
export interface Leadership extends EventRef {
  leader: string;
  term: number;
  votes: number;
  members: number;
  ended: EventRef | null;
  /** Set if it stepped down while it ran: the term that it then had. */
  steppedDownTo: number | null;
  /** Why it ended, unless its host or daemon stopped. */
  stepDown: StepDown | null;
  /** Set if its manager stopped because it could not write to its disk. */
  hasFailed: boolean;
  /** The `--force-new-cluster` that made it the only manager. */
  forced: EventRef | null;
}

export const MAX_CAMPAIGNS = 256;
const MAX_LEADERSHIPS = 64;
const MAX_HINDRANCES = 64;

export class RaftHistory {
  readonly campaigns: Campaign[] = [];
  readonly leaderships: Leadership[] = [];
  /** The latest `docker swarm init`, and the latest change of the Raft group's members. */
  founded: EventRef | null = null;
  membersChanged: EventRef | null = null;
  /** The latest `raft-hold` and `raft-release`. */
  held: EventRef | null = null;
  released: EventRef | null = null;
  /** When the removal of a member was last committed. */
  memberRemoved: EventRef | null = null;
  /** The host of that `docker swarm init`, unless it was the first. */
  founder: string | null = null;
  /** The latest change of leader on a watched (real) swarm, which shows no elections. `predecessor` is a node's id. */
  succession: (EventRef & { leader: string; predecessor: string }) | null = null;
  /** A new cluster has been forced at some time. */
  wasForced = false;
  /** When a node last became a member of the Raft group, by its id. */
  readonly admitted = new Map<string, EventRef & { raftId: string }>();
  /** The Raft ids that have left the group. A manager that replays its log reports their admission again. */
  readonly #former = new Set<string>();
  readonly #hindrances: (EventRef & { hindrance: Hindrance })[] = [];
  #forced: (EventRef & { machine: string; nodeId: string | undefined }) | null = null;

  note(event: TraceEvent): void {
    const machine = event.machine ?? '';
    switch (event.kind) {
      case 'raft.election.started': {
        const { term, isHandover = false, isForced = false, fault } = event.data;
        const campaign = {
          ...refOf(event),
          candidate: machine,
          term,
          isHandover,
          isForced,
          fault,
          lastVoteAt: event.at,
          asked: [],
        };
        return appendBounded(this.campaigns, campaign, MAX_CAMPAIGNS);
      }
      case 'input.fault': {
        const hindrance = hindranceOf(event.data);
        if (hindrance) appendBounded(this.#hindrances, { ...refOf(event), hindrance }, MAX_HINDRANCES);
        if (event.data.kind === 'raft-hold') this.held = refOf(event);
        if (event.data.kind === 'raft-release') this.released = refOf(event);
        return;
      }
      case 'raft.vote.asked':
      case 'raft.vote': {
        const campaign = this.campaigns.findLast(({ candidate }) => candidate === event.data.candidate);
        if (campaign) campaign.lastVoteAt = event.at;
        if (event.kind === 'raft.vote.asked' && campaign?.term === event.data.term) campaign.asked.push(machine);
        return;
      }
      case 'raft.leader': {
        const { term, votes, members } = event.data;
        const won = { ...refOf(event), leader: machine, term, votes: votes.length, members };
        const forced = this.#forced?.machine === machine ? refOf(this.#forced) : null;
        if (forced && members === 1) this.#markAllFormerExcept(this.#forced?.nodeId);
        this.#forced = null;
        return appendBounded(
          this.leaderships,
          { ...won, ended: null, steppedDownTo: null, stepDown: null, hasFailed: false, forced },
          MAX_LEADERSHIPS,
        );
      }
      case 'manager.leader.started': {
        const { hostname: leader, predecessor } = event.data;
        if (leader && predecessor) this.succession = { ...refOf(event), leader, predecessor };
        return;
      }
      case 'swarm.init':
        this.founder = this.leaderships.length > 0 ? machine : null;
        this.founded = refOf(event);
        return this.#markAllFormerExcept(undefined);
      case 'raft.member.add': {
        const { nodeId, raftId } = event.data;
        // Every member applies the entry, and the first of them tells when it was committed.
        if (nodeId && this.admitted.get(nodeId)?.raftId !== raftId)
          this.admitted.set(nodeId, { ...refOf(event), raftId });
        this.membersChanged = refOf(event);
        return;
      }
      case 'raft.member.remove':
        if (!this.#former.has(event.data.raftId)) this.memberRemoved = refOf(event);
        this.#former.add(event.data.raftId);
        this.membersChanged = refOf(event);
        return;
      case 'swarm.force-new-cluster':
        this.wasForced = true;
        this.#forced = { ...refOf(event), machine, nodeId: objectId(event, 'node') };
        return;
      case 'raft.stepped-down':
        return event.data.was === 'leader' ? this.#end(event, event.data.term) : undefined;
      case 'swarm.leave':
      case 'machine.power-off':
      case 'daemon.stopped':
      case 'manager.failed':
      case 'manager.stopped':
        return this.#end(event, null);
    }
  }

  /** The newest leadership, even if it has ended. */
  get lastLeadership(): Leadership | undefined {
    return this.leaderships.at(-1);
  }

  /** The `--force-new-cluster` that no election has followed yet. */
  get forcing(): (EventRef & { machine: string }) | null {
    return this.#forced;
  }

  /** The ids of the nodes that are members of the Raft group, as far as the events tell. */
  get members(): string[] {
    return [...this.admitted].filter(([, { raftId }]) => !this.#former.has(raftId)).map(([nodeId]) => nodeId);
  }

  /** Returns true if the node's latest membership has ended. `raftId` is that of its manager, if one runs. */
  isFormer(nodeId: string, raftId = this.admitted.get(nodeId)?.raftId): boolean {
    return this.#former.has(raftId ?? '');
  }

  /** Returns the newest leadership that had begun before an event. */
  before(ref: EventRef): Leadership | undefined {
    return this.leaderships.findLast(({ id }) => id < ref.id);
  }

  /** Returns the first leadership that began after an event. */
  after(ref: EventRef): Leadership | undefined {
    return this.leaderships.find(({ id }) => id > ref.id);
  }

  #markAllFormerExcept(kept: string | undefined): void {
    for (const [nodeId, { raftId }] of this.admitted) if (nodeId !== kept) this.#former.add(raftId);
  }

  #end(event: TraceEvent, term: number | null): void {
    const leadership = this.leaderships.findLast(({ leader }) => leader === event.machine);
    if (!leadership || leadership.ended) return;
    leadership.ended = refOf(event);
    leadership.steppedDownTo = term;
    leadership.hasFailed = event.kind === 'manager.failed';
    leadership.stepDown = this.#stepDownOf(event, leadership.leader);
  }

  /** Returns why a running leader gave up, or null if it was stopped or the reason is unknown. */
  #stepDownOf(event: TraceEvent, leader: string): StepDown | null {
    if (event.kind === 'manager.failed') return { is: 'disk-full', leader };
    if (event.kind !== 'raft.stepped-down') return null;
    const { lostMajority, fault, term } = event.data;
    if (lostMajority) return { is: 'no-majority', leader, ...this.#hindered(fault) };
    const rival = this.campaigns.find((one) => one.term === term && one.candidate !== leader);
    if (!rival) return null;
    // SwarmKit hands over only when the leader itself is to leave the Raft group.
    if (rival.isHandover) return { is: 'demoted', leader };
    return { is: 'higher-term', leader, rival: rival.candidate, ...this.#hindered(rival.fault) };
  }

  #hindered(fault: EventId | undefined): { hindrance: Hindrance } | undefined {
    const known = this.#hindrances.find(({ id }) => id === fault);
    return known && { hindrance: known.hindrance };
  }
}

/** Classifies a fault that can disturb Raft. Returns null for node failures and partitions, which have own stories. */
function hindranceOf(fault: Fault): Hindrance | null {
  switch (fault.kind) {
    case 'disk-slow':
      return { is: 'slow-disk', node: fault.machine };
    case 'port-close':
      return { is: 'firewall', node: fault.machine };
    case 'link-quality':
    case 'link-clog':
      return { is: 'bad-link', from: fault.from, to: fault.to };
    case 'link-cut':
      return { is: 'cut-link', from: fault.from, to: fault.to };
    default:
      return null;
  }
}
