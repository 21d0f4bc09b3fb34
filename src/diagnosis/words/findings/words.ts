/**
 * The types of the text that explains a finding (a detected problem or note). Each finding's `words.ts` returns a
 * `FindingText`, whose strings are whole sentences, or empty if there is nothing to say.
 */

import type { Finding, FindingCode, FindingOf } from '../../../protocol/finding.ts';
import type { CaptionText, QuickFix } from '../wording.ts';
import type { Remedy } from './remedy.ts';

export interface FindingText {
  symptom: string;
  /** The part of the symptom, such as a mistyped option, that is highlighted as wrong. */
  misfit?: string;
  /** One sentence on its reason or its consequence. With the symptom it makes the caption, of about 25 words. */
  cause: string;
  /**
   * The caption's two lines, where they differ from the symptom and the cause. `recovered` is the second while nothing
   * else is wrong.
   */
  caption?: Partial<Pick<CaptionText, 'lead' | 'rest'>> & { recovered?: string };
  /** Further sentences, which the problem list has room for. */
  details?: string | false | null;
  /** The command that shows it on a real swarm. Absent: the list of the service's tasks, or that of the nodes. */
  command?: string;
  /** The host to run the command on. Absent: any manager. */
  host?: string;
  remedy?: Remedy;
  /** The caption offers it as a button. */
  fix?: QuickFix;
  /** Returns advice for the failure test's report, or null if the remedy is all. `isUpdate`: the test ran an update. */
  prevention?(isUpdate: boolean): Prevention | null;
}

export type Explanation = Omit<FindingText, 'symptom'>;

/** A change to the stack file or the swarm that keeps a finding from arising. */
export interface Prevention {
  remedy: string;
  /** The keys, below the service, of the setting that it is about. Null if it is about the swarm and not the file. */
  setting: readonly string[] | null;
}

/** Builds a finding's text. `cause` is the finding that it follows from, and `findings` are all current ones. */
export type FindingTextBuilder<Code extends FindingCode> = (
  finding: FindingOf<Code>,
  cause: Finding | undefined,
  findings: readonly Finding[],
) => FindingText;

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

/** Converts a list of sentences (a cause, any details, a remedy), as the Why tab uses it. */
export const explanationOf = ([cause = '', ...rest]: readonly string[]): Explanation => ({
  cause,
  details: sentences(...rest.slice(0, -1)),
  remedy: rest.at(-1),
});
