/** The shape of a finding's words. Each is a whole sentence, or empty if there is nothing to say. */
import type { Finding, FindingCode, FindingOf } from '../../../protocol/finding.ts';

export interface FindingWords {
  symptom: string;
  /** One sentence on why it is so, or on what follows from it. With the symptom it makes the caption, of about 25 words. */
  cause: string;
  /** Further sentences, which the problem list has room for. */
  details?: string;
  /** The command that shows it on a real swarm. */
  command: string;
  /** The host to run the command on. Absent: any manager. */
  host?: string;
  remedy: string;
}

/** `cause` is the finding that this one follows from, if any. */
export type Words<Code extends FindingCode> = (finding: FindingOf<Code>, cause: Finding | undefined) => FindingWords;

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');
