/** The user-facing text for a decision that defeats what the user asked for. `figures` is the data from rule.ts. */
import { decisionText } from '../../words/decision-text.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { findingTextFor } from '../../words/reason-text.ts';

export const words: FindingTextBuilder<'setting-decided'> = ({ figures: { decision } }) =>
  findingTextFor(decisionText(decision), decision.setting);
