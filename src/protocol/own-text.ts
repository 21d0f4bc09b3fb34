/** The user's own text, which leaves a cluster only after they have seen it and chosen. See `docs/sharing.md`. */
import type { ReplayDifference } from './replay.ts';
import type { Holder } from './text-kinds.ts';

/** One of the user's texts, and what becomes of it. */
export interface SharedItem extends Holder {
  is: 'kept' | 'replaced';
  /** It changes with the text, so a choice holds only for what the user has seen. */
  id: string;
  text: string;
  beginsTicked: boolean;
  /** It is a version of a file that has since been changed or deleted. */
  isEarlier?: true;
  /** The text as it leaves, if it is kept and repeats withheld text. Empty if it then stays here too. */
  masked?: string;
}

/** The texts that the user lets leave: all, none, or those with these ids. */
export type KeptValues = boolean | readonly string[];

/** How a shared cluster differs from the sender's. `port` is a published one that answers otherwise. */
export type SharedDifference = ReplayDifference | { code: 'answer'; port: number };

/**
 * A `report` names the variable in place of its value. An `export` and the `recording` of a crash get placeholders.
 * So does `work`, such as a service's spec, which may have values of its own. The text of a `terminal` and the user's
 * `words` are shown to them, so they lose only whole values. For `words`, the answer lists those.
 */
export const MASKED_AS = ['report', 'export', 'terminal', 'recording', 'work', 'words'] as const;
export type MaskedAs = (typeof MASKED_AS)[number];
