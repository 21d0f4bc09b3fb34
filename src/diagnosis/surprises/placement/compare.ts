/**
 * Detects the surprise (an unexpected side effect) that the new tasks of one action were not spread. Either at least
 * three of them, and four in five, went to one node, or they crowded onto the only Ready nodes while others that work
 * now got none. The cause is the most specific one that fits the scheduler's record for four in five of the tasks.
 *
 * It appears once the action has placed all its tasks, so that its numbers are final. The newest action comes first. It
 * is no surprise while no other node could take a task: in a swarm of one, or if the others are Down or being drained.
 *
 * Limits: without one common cause there is no surprise. In a batch too large to trace in full, a decision without
 * detail counts like the traced one before it, and only the first 64 rejected nodes are known.
 */

import type { NodeView } from '../../../protocol/snapshot.ts';
import type { PlacementSurprise } from '../../../protocol/surprise.ts';
import {
  type CauseCount,
  type DecisionTally,
  type PlacementBatch,
  SAME_ACTION_WITHIN,
} from '../../facts/history/placement-history.ts';
import { isUnderWay } from '../../facts/history/service-history.ts';
import type { Situation } from '../../facts/situation/situation.ts';

const MIN_TASKS = 3;
const NEARLY_ALL = 0.8;

/**
 * `count` tasks went to `nodes`, and `support` is their common cause. A batch has the scheduler's decisions for one
 * action: all of them in `whole`, and by node in `nodes`.
 */
type Crowding = Pick<PlacementSurprise, 'nodes' | 'count'> & { support: CauseCount };

export function comparePlacement(situation: Situation): PlacementSurprise[] {
  const { placements, quietUpTo } = situation.history;
  return placements.batches
    .filter((batch) => batch.first.id > quietUpTo && batch.whole.count >= MIN_TASKS && isComplete(batch, situation))
    .flatMap((batch) => surpriseOf(batch, situation) ?? [])
    .reverse();
}

/** Only the newest batch can still grow. */
function isComplete(batch: PlacementBatch, { now, history }: Situation): boolean {
  if (batch !== history.placements.batches.at(-1)) return true;
  const isUpdating = (id: string): boolean => isUnderWay(history.service(id)?.update?.state);
  return now - batch.lastAt >= SAME_ACTION_WITHIN && ![...batch.serviceIds].some(isUpdating);
}

function surpriseOf(batch: PlacementBatch, situation: Situation): PlacementSurprise | null {
  const { nodes } = situation.snapshot;
  const crowding = onOneNode(batch, nodes) ?? onReadyNodes(batch, nodes);
  if (!crowding) return null;
  const services = [...batch.serviceIds].flatMap((id) => situation.serviceWithId(id)?.name ?? []);
  if (services.length === 0) return null;
  const { support, ...counts } = crowding;
  return {
    is: 'placement',
    id: `placement ${batch.first.id}`,
    since: batch.first.at,
    event: support.event,
    services,
    ...counts,
    total: batch.whole.count,
    cause: support.cause,
  };
}

/**
 * Finds a node that got nearly all tasks while another one could take some. A node that is not Active is no alternative
 * if the tasks were only moved, and it is one of their `origins`.
 */
function onOneNode(
  { nodes: tallyByNode, whole, origins, hasNewSlots }: PlacementBatch,
  nodes: readonly NodeView[],
): Crowding | null {
  const minCount = NEARLY_ALL * whole.count;
  for (const [name, share] of tallyByNode) {
    const support = share.count >= minCount && commonCause(share, minCount);
    const isAlternative = ({ machine, state, availability }: NodeView): boolean =>
      machine !== name && state === 'ready' && (availability === 'active' || hasNewSlots || !origins.has(machine));
    if (support && nodes.some(isAlternative)) return { nodes: [name], count: share.count, support };
  }
  return null;
}

/** Finds that the tasks doubled up on all the eligible nodes, because others were not Ready then but are now. */
function onReadyNodes(batch: PlacementBatch, nodes: readonly NodeView[]): Crowding | null {
  const { nodes: tallyByNode, whole, ranked, mostCandidates, unready } = batch;
  const hasDoubledUp = whole.count > tallyByNode.size;
  if (unready.size === 0 || !hasDoubledUp || mostCandidates > tallyByNode.size) return null;
  const support = commonCause(whole, whole.count);
  const wasAvoided = ({ machine, state, availability }: NodeView): boolean =>
    state === 'ready' && availability === 'active' && unready.has(machine) && !tallyByNode.has(machine);
  if (!support || [...ranked].some((name) => !tallyByNode.has(name)) || !nodes.some(wasAvoided)) return null;
  const names = [...tallyByNode.keys()].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return { nodes: names, count: whole.count, support };
}

/** Several causes can agree with the same decisions, and the earliest in this list is given. */
const SPECIFIC_FIRST: readonly PlacementSurprise['cause']['is'][] = [
  'reconnected',
  'ready',
  'active',
  'available',
  'constraint',
  'resources',
  'filters',
  'preference',
  'fewest-of-service',
  'fewest',
];

/** Returns the most specific cause that fits `minCount` decisions. An `event` of 0 means that it decided none. */
function commonCause({ causes }: DecisionTally, minCount: number): CauseCount | undefined {
  return [...causes.values()]
    .filter(({ count, event }) => count >= minCount && event !== 0)
    .sort((a, b) => SPECIFIC_FIRST.indexOf(a.cause.is) - SPECIFIC_FIRST.indexOf(b.cause.is))[0];
}
