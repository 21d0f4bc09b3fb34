/** The user-facing text for the finding that a node's availability is Pause. */
import { t } from '@lingui/core/macro';
import { activateNode } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'node-paused'> = ({ subject: { name: node } }) => ({
  symptom: t`${node} is paused.`,
  cause: t`Pausing stops no task, but a paused node gets no new ones, not even those of global services.`,
  remedy: activateNode(node, 'wanted'),
});
