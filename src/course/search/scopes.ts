/** The kinds of passage that are searched in the course, in the manual and during graded work. */
import type { Passage } from './passage.ts';

/** Scales the score of each kind. A kind with 0 is left out. */
export type Scope = Readonly<Record<Passage['kind'], number>>;

export const SCOPES = {
  /** Most questions are about Swarm, and the manual is about the simulator. */
  course: { term: 1.05, lesson: 0.6, step: 1, command: 1, manual: 0.48, contributor: 0 },
  manual: { term: 1, lesson: 0.7, step: 0.8, command: 0.8, manual: 1, contributor: 0 },
  /** The pages for contributors are found only from one of them. */
  contributor: { term: 1, lesson: 0.7, step: 0.8, command: 0.8, manual: 1, contributor: 1 },
  /** Only `--help`, which a student has in any case. The glossary would answer many graded questions. */
  graded: { term: 0, lesson: 0, step: 0, command: 1, manual: 0, contributor: 0 },
} as const satisfies Record<string, Scope>;
