import { t } from '@lingui/core/macro';
import { constraintRemedy } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'no-eligible-node'> = (
  { subject: { name: service }, figures: { isJob, unavailable } },
  cause,
) => {
  const node = cause?.subject.name;
  return {
    symptom: t`${service} runs nowhere.`,
    cause: isJob
      ? t`A global job picks its nodes when it starts: those that are Ready, Active and meet its constraints. It has none left.`
      : sentences(
          t`A global service gets a task on every node that is Ready, Active and meets its constraints. No node does.`,
          node && t`It had a task on ${node}, which is no longer available.`,
        ),
    command: `docker service inspect --pretty ${service}`,
    remedy: sentences(
      unavailable ? t`Make ${unavailable} Ready and Active.` : constraintRemedy(),
      isJob && t`Then run it again with docker service update --force ${service}.`,
    ),
  };
};
