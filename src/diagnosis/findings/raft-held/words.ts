/** The user-facing text for the finding that the user holds the Raft messages. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'raft-held'> = () => ({
  symptom: t`You are holding the Raft messages.`,
  cause: t`Elections and changes wait for you, and no other problem is listed.`,
  remedy: t`Deliver them in the Raft view, or stop holding them.`,
});
