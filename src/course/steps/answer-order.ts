/** Shuffles the answers of a question, so that their order in the file tells nothing. */
import { Rng } from '../incidents/rng.ts';

/** Names a question in one attempt at a lesson. `step` is the position of its step in the file. */
export interface AskedQuestion {
  lesson: string;
  attempt: number;
  step: number;
}

/** Returns the indexes of `count` answers in the order in which they are shown. The same question gives the same order. */
export function answerOrder(count: number, { lesson, attempt, step }: AskedQuestion): number[] {
  const seed = [...`${lesson} ${attempt} ${step}`].reduce((hash, char) => Math.imul(hash, 31) + char.charCodeAt(0), 0);
  const rng = new Rng(seed);
  const remaining = Array.from({ length: count }, (_, index) => index);
  return Array.from({ length: count }, () => remaining.splice(rng.below(remaining.length), 1)[0]!);
}
