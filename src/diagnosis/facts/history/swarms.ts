/** Tracks which swarm each manager belongs to, because `docker swarm init` can create several on one set of hosts. */
import type { EventId, TraceEvent } from '../../../protocol/events.ts';
import { objectId } from './event-ref.ts';

/** The id of the event that founded a swarm, or 0 for the one that is older than the history. */
export type SwarmId = EventId;

/** The kinds of event that concern one swarm's Raft group or store, and not a host. */
const SWARM_EVENT =
  /^((raft|store|service|task|node|scheduler|allocator|network|manager\.leader)\.|swarm\.(init|force-new-cluster)$)/;
const ENDS_LEADERSHIP = /^(raft\.stepped-down|manager\.(stopped|failed)|machine\.power-off|daemon\.(stopped|paused))$/;
const MAX_CHANGES = 16;

export class Swarms {
  /** By host: the swarms that it has managed, oldest first. */
  readonly #changes = new Map<string, { since: EventId; swarm: SwarmId }[]>();
  /** The host name of each node id. */
  readonly #hosts = new Map<string, string>();
  readonly #raftIds = new Set<string>();
  /** The hosts that lead a swarm now. */
  readonly #inOffice = new Set<string>();
  /** The latest commit of each swarm. */
  readonly #lastCommit = new Map<SwarmId, EventId>();
  /** The swarms replaced by `--force-new-cluster` while they had no other leader, until they commit again. */
  readonly #superseded = new Set<SwarmId>();

  note(event: TraceEvent): void {
    const { id, machine = '' } = event;
    switch (event.kind) {
      case 'store.commit':
        this.#lastCommit.set(this.of(machine), id);
        return void this.#superseded.delete(this.of(machine));
      case 'swarm.force-new-cluster': {
        const old = this.of(machine);
        if (![...this.#inOffice].some((host) => host !== machine && this.of(host) === old)) this.#superseded.add(old);
        return this.#enter(machine, id, id);
      }
      case 'swarm.init':
        return this.#enter(machine, id, id);
      case 'node.joined':
      case 'node.state':
        if (event.data.hostname) this.#hosts.set(objectId(event, 'node') ?? '', event.data.hostname);
        return;
      case 'raft.member.add': {
        // Every member applies the entry, and the first is one that was there before.
        const host = !this.#raftIds.has(event.data.raftId) && this.#hosts.get(event.data.nodeId ?? '');
        this.#raftIds.add(event.data.raftId);
        return host ? this.#enter(host, id, this.of(machine)) : undefined;
      }
      case 'raft.leader':
        return void this.#inOffice.add(machine);
      default:
        if (this.#inOffice.has(machine) && ENDS_LEADERSHIP.test(event.kind)) this.#inOffice.delete(machine);
    }
  }

  /** Returns the swarm that a host managed last, up to an event. */
  of(host: string, upTo: EventId = Number.POSITIVE_INFINITY): SwarmId {
    return this.#changes.get(host)?.findLast(({ since }) => since <= upTo)?.swarm ?? 0;
  }

  /** Returns true if another swarm has made decisions during this one's life, without having taken its place. */
  hadOtherSwarm(swarm: SwarmId): boolean {
    return !this.#superseded.has(swarm) && [...this.#lastCommit].some(([other, id]) => other !== swarm && id > swarm);
  }

  isFromOtherSwarm({ id, kind, machine }: TraceEvent, swarm: SwarmId): boolean {
    return id > swarm && machine !== undefined && SWARM_EVENT.test(kind) && this.of(machine, id) !== swarm;
  }

  /** Records that a host manages `swarm` from the event `since` on. A founding event is also the new swarm's id. */
  #enter(host: string, since: EventId, swarm: SwarmId): void {
    this.#changes.set(host, [...(this.#changes.get(host) ?? []), { since, swarm }].slice(-MAX_CHANGES));
  }
}
