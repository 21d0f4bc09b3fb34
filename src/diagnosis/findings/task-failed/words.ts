/** The user-facing text for the finding that a task has exited or was killed. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { exitExplanation, exitText } from '../../words/findings/task-words.ts';
import { type FindingTextBuilder, sentences } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'task-failed'> = ({ figures }) => ({
  symptom: exitText(figures),
  cause: figures.reason.is === 'finished' ? t`Its command ended without an error.` : exitExplanation(figures).cause,
  details: sentences(
    figures.isStartedAgain && t`Its container has been started again by hand, but a task that has ended stays ended.`,
    t`Replacing it takes a leader, a restart policy that allows it, and a suitable node.`,
  ),
});
