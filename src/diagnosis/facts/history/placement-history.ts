/**
 * Groups the scheduler's recent decisions into batches, one per action, and counts where their tasks went and why.
 * `surprises/placement` uses this to explain an uneven spread. The first decision after a fault, a new leader or a
 * change of a service or node begins a batch, unless it follows the previous decision at once. Global tasks and the
 * restarts of failed tasks are left out.
 */
import { cached } from '../../../lib/cached.ts';
import type { EventId, EventKind, EventOf, Micros, TraceEvent } from '../../../protocol/events.ts';
import type { PlacementCause } from '../../../protocol/surprise.ts';
import { type CauseMatch, causeMatchesOf, unavailabilityCauses, unreadyNodes } from '../placement-causes.ts';
import { appendBounded, type EventRef, objectId, refOf, SECOND } from './event-ref.ts';
import type { ServiceHistory } from './service-history.ts';
import { predecessorOf } from './task-record.ts';

/** How many decisions fit a cause. `event` is the first for which the cause was decisive, or 0. */
export interface CauseCount {
  cause: PlacementCause;
  count: number;
  event: EventId;
}

/** A count of decisions, with their causes in order of appearance. */
export interface DecisionTally {
  count: number;
  causes: Map<string, CauseCount>;
}

export class PlacementBatch {
  first: EventRef;
  lastAt: Micros;
  serviceIds: Set<string> = new Set();
  /** All of its decisions, with the ways in which other nodes were unavailable. */
  whole: DecisionTally = emptyTally();
  /** The decisions for each node, by host name. */
  nodes: Map<string, DecisionTally> = new Map();
  /** The nodes that were ranked for any of its tasks, and the most that passed the filters at once. */
  ranked: Set<string> = new Set();
  mostCandidates: number = 0;
  /** The nodes that were rejected for not being Ready. */
  unready: Set<string> = new Set();
  /** The nodes of the tasks that it replaces. */
  origins: Set<string> = new Set();
  /** Some of its tasks replace none. */
  hasNewSlots: boolean = false;

  constructor(first: EventRef) {
    this.first = refOf(first);
    this.lastAt = first.at;
  }
}

/** Decisions that follow each other faster than this belong to one action. */
export const SAME_ACTION_WITHIN: Micros = SECOND;
const RECENT_BATCHES = 4;

const BEGINS_BATCH: ReadonlySet<EventKind> = new Set([
  'service.created',
  'service.updated',
  'service.rolled-back',
  'service.removed',
  'node.updated',
  'node.removed',
  'node.joined',
  'swarm.leave',
  'input.fault',
  'input.firewall',
  'manager.leader.started',
]);

type Decision = EventOf<'scheduler.decision'>;

export class PlacementHistory {
  /** Oldest first. */
  readonly batches: PlacementBatch[] = [];
  readonly #services: ServiceHistory;
  #hasNewAction = false;
  /** The causes of the latest decision that had a ranking: `own` for its node's tally, `shared` for the batch's. */
  #traced: { key: string; own: CauseMatch[]; shared: CauseMatch[] } | null = null;

  constructor(services: ServiceHistory) {
    this.#services = services;
  }

  note(event: TraceEvent): void {
    if (BEGINS_BATCH.has(event.kind)) this.#hasNewAction = true;
    if (event.kind !== 'scheduler.decision' || event.data.preassigned) return;
    const task = this.#services.tasks.get(objectId(event, 'task') ?? '');
    const before = task && !task.opensSlot ? predecessorOf(task) : undefined;
    if (before?.failure && !task?.isOfUpdate) return;
    const batch = this.#batchFor(event);
    if (before?.node) batch.origins.add(before.node);
    batch.hasNewSlots ||= !before;
    this.#count(batch, event);
  }

  #batchFor(event: Decision): PlacementBatch {
    const last = this.batches.at(-1);
    const batch =
      last && (!this.#hasNewAction || event.at - last.lastAt < SAME_ACTION_WITHIN) ? last : new PlacementBatch(event);
    if (batch !== last) appendBounded(this.batches, batch, RECENT_BATCHES);
    this.#hasNewAction = false;
    batch.lastAt = event.at;
    return batch;
  }

  /** Once the tracing budget is used up, a decision counts like the last traced one of the same search and node. */
  #count(batch: PlacementBatch, event: Decision): void {
    const { id, at, data } = event;
    const serviceId = objectId(event, 'service') ?? '';
    const key = `${at} ${serviceId} ${data.node}`;
    if (data.ranking) {
      const shared = unavailabilityCauses(data).map((cause) => ({ cause, isDecisive: true }));
      this.#traced = { key, own: causeMatchesOf(data), shared };
    }
    const { own = [], shared = [] } = this.#traced?.key === key ? this.#traced : {};
    addTo(cached(batch.nodes, data.node, emptyTally), own, id);
    addTo(batch.whole, shared, id);
    batch.serviceIds.add(serviceId);
    batch.mostCandidates = Math.max(batch.mostCandidates, data.candidates);
    for (const [name] of data.ranking ?? []) batch.ranked.add(name);
    for (const name of unreadyNodes(data)) batch.unready.add(name);
  }
}

const emptyTally = (): DecisionTally => ({ count: 0, causes: new Map() });

function addTo(tally: DecisionTally, matches: readonly CauseMatch[], event: EventId): void {
  tally.count++;
  for (const { cause, isDecisive } of matches) {
    const support = cached(tally.causes, JSON.stringify(cause), () => ({ cause, count: 0, event: 0 }));
    support.count++;
    if (isDecisive) support.event ||= event;
  }
}
