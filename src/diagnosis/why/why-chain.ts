/** Builds the chain of causes that the Why tab shows, from an event back to a command, a fault or the beginning. */
import type { EventId, TraceEvent } from '../../protocol/events.ts';
import { actualCause } from './actual-cause.ts';
import { conditionsOf } from './conditions.ts';

/** The longest chain. Each round of a crash loop adds about ten events. */
const MAX_CHAIN_LENGTH = 1000;

/** Returns the chain that ends in `last`, oldest first. `find` returns null for an event that has left the `log`. */
export async function walkCauses(
  last: TraceEvent,
  find: (id: EventId) => Promise<TraceEvent | null>,
  log: readonly TraceEvent[] = [],
): Promise<TraceEvent[]> {
  const chain = [last];
  for (let effect = last; effect.cause > 0 && chain.length < MAX_CHAIN_LENGTH;) {
    const recorded = await find(effect.cause);
    // A cause precedes its effect; anything else would be a cycle.
    const cause =
      recorded && recorded.id < effect.id && (actualCause(effect, recorded, log) ?? conditionsOf(effect, log)[0]);
    if (!cause) break;
    chain.push(cause);
    effect = cause;
  }
  return chain.reverse();
}

/** Drops routine steps, but keeps the first and the last event. */
export function withoutSmallSteps(
  chain: readonly TraceEvent[],
  isKey: (event: TraceEvent) => boolean,
): readonly TraceEvent[] {
  return chain.filter((event, index) => index === 0 || index === chain.length - 1 || isKey(event));
}

const LONG_CHAIN = 16;
const KEPT_AT_START = 7;
const KEPT_AT_END = 4;

/** Shortens a long chain, such as that of a crash loop, to its beginning, its end and the `kept` events. */
export function withoutMiddle(chain: readonly TraceEvent[], kept: ReadonlySet<EventId>): readonly TraceEvent[] {
  if (chain.length <= LONG_CHAIN) return chain;
  return chain.filter(({ id }, index) => index < KEPT_AT_START || index >= chain.length - KEPT_AT_END || kept.has(id));
}

/** Adds the scheduler's decision to a chain that has the task's creation, even if something else started the task. */
export function withDecision(chain: readonly TraceEvent[], taskEvents: readonly TraceEvent[]): TraceEvent[] {
  const decision = taskEvents.findLast(({ kind }) => kind === 'scheduler.decision');
  const begins = chain.some(({ id, kind }) => kind === 'task.created' && taskEvents.some((event) => event.id === id));
  return mergeChains([chain, decision && begins ? [decision] : []]);
}

/** Merges chains in order of time, with each event once. */
export function mergeChains(chains: readonly (readonly TraceEvent[])[]): TraceEvent[] {
  const byId = new Map(chains.flat().map((event) => [event.id, event]));
  return [...byId.values()].sort((a, b) => a.id - b.id);
}
