/**
 * Remembers the objects that the latest command created, changed or removed in the managers' store, and whether Raft
 * has committed the latest change.
 */
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import type { StoreChange } from '../../../protocol/story.ts';
import { type EventRef, objectId, refOf } from './event-ref.ts';
import type { Proposals } from './proposals.ts';

export interface AcceptedChange extends EventRef {
  change: StoreChange;
  serviceId: string | undefined;
}

/** A change that a leader has written to its Raft log. */
export interface ChangeRequest extends EventRef {
  change: StoreChange;
  isRollback: boolean;
  /** The manager that proposed it. */
  host: string;
  /** Null while it is only requested. `leader` is the later leader whose log has decided, or null if `host` committed it. */
  settled: (EventRef & { isCommitted: boolean; leader: string | null }) | null;
}

/** The requests of one command follow each other faster than this, and the next command waits longer. */
export const SAME_COMMAND_WITHIN: Micros = 45_000;

export class ChangeHistory {
  latest: readonly AcceptedChange[] = [];
  /** The latest. A watched (real) swarm has none, because it shows only what has been committed. */
  request: ChangeRequest | null = null;
  readonly #proposals: Proposals;

  constructor(proposals: Proposals) {
    this.#proposals = proposals;
  }

  note(event: TraceEvent): void {
    const change = changeOf(event);
    if (!change) return;
    const add = (): void => {
      const earlier = event.at - (this.latest.at(-1)?.at ?? 0) < SAME_COMMAND_WITHIN ? this.latest : [];
      this.latest = [...earlier, { ...refOf(event), change, serviceId: objectId(event, 'service') }];
    };
    // The removal of a node is traced only when it has been committed.
    if (event.kind === 'node.removed') return add();
    this.#follow(event, change);
    this.#proposals.propose(event, this, add);
  }

  #follow(event: TraceEvent, change: StoreChange): void {
    if (event.machine === undefined) return;
    const isRollback = event.kind === 'service.rolled-back';
    const leader = this.#proposals.successorOf(event);
    const settled = leader === null ? null : { ...refOf(event), isCommitted: false, leader };
    const request: ChangeRequest = { ...refOf(event), change, isRollback, host: event.machine, settled };
    this.request = request;
    this.#proposals.follow(event, (isCommitted, by) => {
      // The leader of a swarm of its own commits in spite of the other swarm's.
      if (by.kind === 'store.commit') request.settled = { ...refOf(by), isCommitted, leader: null };
      else request.settled ??= { ...refOf(by), isCommitted, leader: by.machine ?? null };
    });
  }
}

function changeOf({ kind, data }: TraceEvent): StoreChange | null {
  switch (kind) {
    case 'service.created':
    case 'service.removed':
    case 'network.removed':
    case 'secret.created':
    case 'secret.removed':
    case 'config.created':
    case 'config.removed': {
      const [object, is] = kind.split('.') as ['service' | 'network' | 'secret' | 'config', 'created' | 'removed'];
      return { is, object, name: data.name };
    }
    case 'network.created':
      return {
        is: 'created',
        object: 'network',
        name: data.name,
        isOverlay: data.driver === 'overlay' && !data.isIngress,
      };
    case 'node.removed':
      return { is: 'removed', object: 'node', name: data.hostname ?? '' };
    case 'service.updated':
    case 'service.rolled-back': {
      const { name, ...changes } = data;
      return { is: 'updated', object: 'service', name, changes };
    }
    case 'node.updated': {
      const { hostname: name, ...changes } = data;
      return { is: 'updated', object: 'node', name, changes };
    }
    case 'cluster.updated':
      // Forcing a new cluster stores the settings again, unchanged.
      if (data.rotated.length === 0 && Object.keys(data).length === 1) return null;
      return { is: 'updated', object: 'swarm', name: '', changes: data };
    default:
      return null;
  }
}
