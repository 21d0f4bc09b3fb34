/** A question in the Why tab, such as "Why is node2 Down?", and its builders. The answer is a chain of events. */
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { isKeyEvent } from '../../facts/key-events.ts';
import { conditionsOf } from '../conditions.ts';

export interface Question {
  question: string;
  /** The event that the chain of causes ends in. */
  event: TraceEvent;
  /** The event that answers the question, if `event` only ends the story. */
  answer?: TraceEvent;
  /** The ends of other chains that belong to the answer. */
  also: readonly TraceEvent[];
  /** Sentences about the current state, which no event holds. */
  facts: readonly string[];
  /** What to do about it. It is apart from the facts, because a challenge hides it. */
  remedy?: string;
  /** Something is wrong, so Details shows the end of the answer at once. */
  isProblem?: boolean;
}

/** The data for answers: all retained events, and in `own` those about the selected object. Both are oldest first. */
export interface QuestionContext {
  snapshot: Snapshot;
  events: readonly TraceEvent[];
  own: readonly TraceEvent[];
}

/** Returns a list with the question, or an empty one if no event answers it. */
export function askQuestion(
  { events }: Pick<QuestionContext, 'events'>,
  question: string,
  event: TraceEvent | undefined,
  ...facts: string[]
): Question[] {
  return event ? [{ question, event, also: conditionsOf(event, events), facts }] : [];
}

export const askAsProblem = (...args: Parameters<typeof askQuestion>): Question[] =>
  askQuestion(...args).map((question) => ({ ...question, isProblem: true }));

/** Like `askQuestion`, but the last of the sentences is the remedy. */
export const askWithAdvice: typeof askQuestion = (context, question, event, ...advice) =>
  askQuestion(context, question, event, ...advice.slice(0, -1)).map((one) => ({ ...one, remedy: advice.at(-1) }));

/** Like `askWithAdvice`, and marks the question as a problem. */
export const askWithFix: typeof askQuestion = (...args) =>
  askWithAdvice(...args).map((one) => ({ ...one, isProblem: true }));

/** Returns the object's newest key event that matches. */
export const newestKeyEvent = (
  { own }: QuestionContext,
  matches: (event: TraceEvent) => boolean = () => true,
): TraceEvent | undefined => own.findLast((event) => isKeyEvent(event) && matches(event));

/** Adds the ends of further chains to an answer. */
export const withChains = (questions: readonly Question[], ...ends: TraceEvent[]): Question[] =>
  questions.map((one) => ({ ...one, also: [...one.also, ...ends] }));

/** Returns the event that an answer begins with. Null if its facts say more than any event. */
export const answeringEvent = ({ answer, event, facts }: Question): TraceEvent | null =>
  answer ?? (facts.length === 0 ? event : null);

/** Merges questions with the same text, at the position of the first. */
export function mergeQuestions(questions: readonly Question[]): Question[] {
  const byText = new Map<string, Question>();
  for (const next of questions) {
    const first = byText.get(next.question);
    const also = first ? [...first.also, next.event, ...next.also] : next.also;
    byText.set(next.question, { ...(first ?? next), also, isProblem: first?.isProblem || next.isProblem });
  }
  return [...byText.values()];
}
