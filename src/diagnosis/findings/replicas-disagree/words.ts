/** The user-facing text for the finding that two tasks answer differently. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { containerTitle } from '../../words/names.ts';
import { code } from '../../words/wording.ts';

export const words: FindingTextBuilder<'replicas-disagree'> = ({ subject: { name: service }, figures }) => {
  const symptom = symptomOf(figures);
  return {
    symptom,
    cause: figures.isReplaced
      ? t`A new task starts without the memory and the files of the old container.`
      : t`Each replica has its own memory and files, which are not shared with the other tasks.`,
    caption: { lead: symptom },
    details: t`It asked no other service for this answer.`,
    command: `docker service ps ${service}`,
    remedy: t`Keep this state in a service that all replicas share, such as a database or Redis.`,
  };
};

function symptomOf({ about, isReplaced, ...figures }: FindingFigures['replicas-disagree']): string {
  const [task, name] = [containerTitle(figures.task), containerTitle(figures.other)];
  const other = isReplaced ? t`an earlier task` : name;
  const [request, status] = [code(figures.request), String(figures.status)];
  switch (about) {
    case 'session':
      return t`${task} answers HTTP ${status} to a session from ${other}.`;
    case 'missing':
      return t`${task} answers ${request} with HTTP ${status}, unlike ${other}.`;
    case 'count':
      return t`${task} and ${other} each keep their own count.`;
    case 'content':
      return t`${task} answers ${request} without the change that ${other} received.`;
  }
}
