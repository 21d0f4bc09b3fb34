import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { servicePs, taskName } from '../../words/findings/service-words.ts';
import { mayStayUp } from '../../words/findings/task-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'unhealthy'> = ({ subject: { name: service }, figures }) => {
  const { task: name, node, stopped, others = 0, output } = figures;
  const task = taskName(name, node);
  return {
    symptom:
      stopped > 1
        ? t`${task} keeps failing its health check.`
        : stopped === 1
          ? t`${task} was stopped as unhealthy.`
          : t`${task} fails its health check.`,
    cause: sentences(
      others > 0 &&
        plural(others, { one: 'One more task has failed the check.', other: '# more tasks have failed the check.' }),
      output && t`The check says: “${output}”`,
      stopped > 0
        ? t`Swarm replaces an unhealthy task, and sends no requests to a new one until it is healthy.`
        : t`Swarm stops the task if too many checks in a row fail.`,
    ),
    ...(node && stopped === 0 ? { command: 'docker ps', host: node } : { command: servicePs(service) }),
    remedy: healthRemedy(figures),
  };
};

function healthRemedy({ unreached: target, isReached, output }: FindingFigures['unhealthy']): string {
  if (!target && output.includes('exceeded timeout'))
    return t`Find out why the check is slow, or allow it more time with --health-timeout.`;
  if (output.includes('"/bin/sh": executable file not found'))
    return t`The image has no shell, which --health-cmd needs. Give the test as ["CMD", …] in a stack file, or turn it off with --no-healthcheck.`;
  if (target && isReached) return mayStayUp(target);
  return target
    ? t`First find out why it cannot reach ${target}. If the check still fails after that, run its command in the container with docker exec.`
    : t`Run the check's command in the container with docker exec. If it is wrong, correct it with --health-cmd. If the program starts slowly, set --health-start-period.`;
}
