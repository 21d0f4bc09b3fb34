/** A question about an object, with the events and figures that answer it. */
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isKeyEvent } from '../../facts/key-events.ts';
import { conditionsOf } from '../conditions.ts';

export interface Question {
  question: string;
  /** The event that the chain of causes ends in. */
  event: TraceEvent;
  /** The ends of other chains that belong to the answer. */
  also: readonly TraceEvent[];
  /** Sentences about the current state, which no event holds. */
  facts: readonly string[];
  /** What to do about it. It is apart from the facts, because a challenge hides it. */
  remedy?: string;
  /** Something is wrong, so Details shows the end of the answer at once. */
  isProblem?: boolean;
}

/** The material for answers: all remembered events, and those about the object. Both are oldest first. */
export interface Known {
  snapshot: Snapshot;
  events: readonly TraceEvent[];
  own: readonly TraceEvent[];
}

/** A position after all events. */
export const now = ({ snapshot }: Known): Pick<TraceEvent, 'id' | 'at'> => ({
  id: Number.POSITIVE_INFINITY,
  at: snapshot.now,
});

/** Returns the question if there is an event that answers it. */
export function asked(
  { events }: Pick<Known, 'events'>,
  question: string,
  event: TraceEvent | undefined,
  ...facts: string[]
): Question[] {
  return event ? [{ question, event, also: conditionsOf(event, events), facts }] : [];
}

export const problem = (...args: Parameters<typeof asked>): Question[] =>
  asked(...args).map((question) => ({ ...question, isProblem: true }));

/** Like `asked`, for advice: a list of sentences of which the last is the remedy. */
export const advised: typeof asked = (known, question, event, ...advice) =>
  asked(known, question, event, ...advice.slice(0, -1)).map((one) => ({ ...one, remedy: advice.at(-1) }));

/** Like `problem`, for advice. */
export const fixable: typeof asked = (...args) => advised(...args).map((one) => ({ ...one, isProblem: true }));

/** Returns the object's newest key event that matches. */
export const newestOwn = (
  { own }: Known,
  matches: (event: TraceEvent) => boolean = () => true,
): TraceEvent | undefined => own.findLast((event) => isKeyEvent(event) && matches(event));
