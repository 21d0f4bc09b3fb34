import { plural, t } from '@lingui/core/macro';
import { servicePs } from '../../words/findings/service-words.ts';
import { exitExplanation, exitText } from '../../words/findings/task-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'task-failed'> = ({ subject: { name: service }, figures }) => ({
  symptom: exitText(figures),
  cause: sentences(
    figures.reason.is !== 'finished' && exitExplanation(figures).cause,
    figures.isStartedAgain && t`Its container has been started again by hand, but a task that has ended stays ended.`,
    t`Replacing it takes a leader, a restart policy that allows it, and a suitable node.`,
    othersEnded(figures.others),
  ),
  command: servicePs(service),
  remedy: '',
});

const othersEnded = (others = 0): string =>
  others > 0 ? plural(others, { one: 'One more task has ended too.', other: '# more tasks have ended too.' }) : '';
