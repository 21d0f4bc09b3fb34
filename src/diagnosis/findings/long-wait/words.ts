/** The user-facing text for a long wait. `figures` is the data from rule.ts. */
import type { WaitCode } from '../../../protocol/finding.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { findingTextFor } from '../../words/reason-text.ts';
import { waitText } from '../../words/wait-text.ts';

export const words: FindingTextBuilder<WaitCode> = ({ figures: { wait } }, cause) =>
  findingTextFor(waitText(wait, cause?.code === 'node-left'), wait.setting);
