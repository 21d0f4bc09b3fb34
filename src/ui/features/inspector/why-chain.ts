/** Walks the causes of an event back to an input or to the start of the simulation. */
import type { EventId, ObjectRef, TraceEvent } from '../../../protocol/events.ts';

const LONGEST_WALK = 200;

/** Returns the chain that ends in `last`, oldest first. `find` returns null for an event that has left the `log`. */
export async function walkCauses(
  last: TraceEvent,
  find: (id: EventId) => Promise<TraceEvent | null>,
  log: readonly TraceEvent[] = [],
): Promise<TraceEvent[]> {
  const chain = [last];
  for (let effect = last; effect.cause > 0 && chain.length < LONGEST_WALK; ) {
    const recorded = await find(effect.cause);
    // A cause precedes its effect; anything else would be a cycle.
    const cause = recorded && recorded.id < effect.id && ownCause(effect, recorded, log);
    if (!cause) break;
    chain.push(cause);
    effect = cause;
  }
  return chain.reverse();
}

const taskOf = ({ objects }: TraceEvent): ObjectRef | undefined => objects.find((object) => object.startsWith('task:'));

/** The trace records what woke a node up, which is not always why it acted. */
function ownCause(effect: TraceEvent, recorded: TraceEvent, log: readonly TraceEvent[]): TraceEvent | undefined {
  const before = (test: (event: TraceEvent) => boolean): TraceEvent | undefined =>
    log.findLast((event) => event.id < effect.id && test(event));
  const [task, other] = [taskOf(effect), taskOf(recorded)];
  // The tasks of one node share a message or a pull, and go on together.
  if (task && other && task !== other && /^(agent|container|image)\./.test(effect.kind))
    return before(({ objects }) => objects.includes(task));
  switch (effect.kind) {
    case 'agent.session.closed': {
      // An agent that has just started tries a manager that failed long ago.
      const start = before(({ kind, machine }) => kind === 'daemon.started' && machine === effect.machine);
      return start && start.id > recorded.id ? start : recorded;
    }
    case 'scheduler.unfit':
      // Any change of a node makes the scheduler try a Pending task again.
      return before((event) => event.kind === 'scheduler.unfit' && taskOf(event) === task) ?? recorded;
    case 'manager.removed':
    case 'node.role': {
      // One pass of the leader changes the roles of several nodes.
      const host = effect.kind === 'node.role' ? effect.data.hostname : effect.machine;
      const isOwn = (event: TraceEvent): boolean =>
        event.kind === 'node.updated' && event.data.hostname === host && event.data.role !== undefined;
      return (recorded.kind === 'node.updated' && before(isOwn)) || recorded;
    }
    default:
      return recorded;
  }
}

/** Drops routine steps, but keeps the first and the last event. */
export function withoutSmallSteps(
  chain: readonly TraceEvent[],
  isKey: (event: TraceEvent) => boolean,
): readonly TraceEvent[] {
  return chain.filter((event, index) => index === 0 || index === chain.length - 1 || isKey(event));
}

const LONG_CHAIN = 16;
const [HEAD, TAIL] = [7, 4];

/** A crash loop adds the same steps with every restart, so a long chain keeps only its beginning, its end and the `kept` events. */
export function withoutMiddle(chain: readonly TraceEvent[], kept: ReadonlySet<EventId>): readonly TraceEvent[] {
  if (chain.length <= LONG_CHAIN) return chain;
  return chain.filter(({ id }, index) => index < HEAD || index >= chain.length - TAIL || kept.has(id));
}

/** Adds the scheduler's decision to a chain that includes the task's creation, even if something else (the end of a delay) started it. */
export function withDecision(chain: readonly TraceEvent[], own: readonly TraceEvent[]): TraceEvent[] {
  const decision = own.findLast(({ kind }) => kind === 'scheduler.decision');
  const begins = chain.some(({ id, kind }) => kind === 'task.created' && own.some((event) => event.id === id));
  if (!decision || !begins || chain.some(({ id }) => id === decision.id)) return [...chain];
  return [...chain, decision].sort((a, b) => a.id - b.id);
}

/** Merges chains in order of time, with each event once. */
export function mergeChains(chains: readonly (readonly TraceEvent[])[]): TraceEvent[] {
  const known = new Map(chains.flat().map((event) => [event.id, event]));
  return [...known.values()].sort((a, b) => a.id - b.id);
}
