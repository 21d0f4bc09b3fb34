/**
 * The input of the narration checkers, and their way to fail. The narration is what the page would say at one time:
 * findings (the problem list), a story (one cause and its effects) and surprises. An observation adds the engine's
 * state (`truth`) and all its events (`trace`). A checker turns these into claims, such as `{ 'it is marked Down': true
 * }`.
 */
import type { Finding } from '../../../protocol/finding.ts';
import type { StoryStep, StoryView } from '../../../protocol/story.ts';
import type { Surprise } from '../../../protocol/surprise.ts';
import { Violation } from '../violation.ts';
import type { FullTrace } from './full-trace.ts';
import type { TrueState } from './true-state.ts';

export const SECOND = 1_000_000;

export interface Narration {
  findings: readonly Finding[];
  story: StoryView | null;
  surprises: readonly Surprise[];
  /** Identifies what the caption is about. */
  caption: string;
}

/** The part of the page's assessment that the engine's state can confirm. */
export interface Assessed {
  services: ReadonlyMap<string, { desired: number; running: number | 'unknown'; believed: number }>;
  quorum: { leader: string | null; total: number; needed: number; group: readonly { name: string }[] };
}

export interface Observation extends Narration {
  assessed?: Assessed;
  /** The durations that the story's steps can state, in microseconds. */
  durations?: readonly (readonly [StoryStep, number])[];
  truth: TrueState;
  trace: FullTrace;
}

/** Statements, each with whether it is true. */
export type Claims = Record<string, boolean>;

/** Throws for the first false claim. `about` names the part of the narration that makes them, and `said` is that part. */
export function requireClaims(invariant: string, about: string, claims: Claims, said: unknown): void {
  for (const claim in claims)
    if (!claims[claim]) throw new Violation(invariant, `${about}: untrue that ${claim}: ${JSON.stringify(said)}`);
}

/** Returns true if `seconds` matches the span, given that captions round to seconds, and short spans up to tenths. */
export function isDuration(seconds: number, from: number | undefined, to: number | undefined): boolean {
  if (from === undefined || to === undefined) return false;
  const exact = (to - from) / SECOND;
  return Math.abs(seconds - exact) <= (exact < 3 ? 0.1001 : 0.5);
}
