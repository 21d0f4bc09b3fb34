import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { servicePs, taskName } from '../../words/findings/service-words.ts';
import { exitExplanation, exitText } from '../../words/findings/task-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'not-restarted'> = ({
  subject: { name: service },
  figures: { task: name, count, policy, exit, isOutdated, isMixed, isRejected },
}) => {
  const task = taskName(name, exit?.node);
  return {
    // The container of a task that was lost with its node may still run.
    symptom:
      isRejected && (count === 1 || !isMixed)
        ? plural(count, {
            one: `${task} could not be started, and is not tried again.`,
            other: `# tasks of ${service} could not be started, and are not tried again.`,
          })
        : exit
          ? plural(count, {
              one: `${task} has ended, and is not restarted.`,
              other: `# tasks of ${service} have ended, and are not restarted.`,
            })
          : plural(count, {
              one: `A task of ${service} is not replaced.`,
              other: `# tasks of ${service} are not replaced.`,
            }),
    cause: sentences(
      policyText(policy, exit?.exitCode),
      isOutdated && t`The task keeps the policy of the spec that it was created with.`,
      isMixed && t`They did not all end in the same way.`,
      exit && exit.exitCode !== null && exitText(exit),
      exit && exit.reason.is !== 'finished' && exitExplanation(exit).cause,
    ),
    command: servicePs(service),
    remedy: t`Remove the cause, then run docker service update --force ${service}.`,
  };
};

function policyText(policy: FindingFigures['not-restarted']['policy'], exitCode: number | null | undefined): string {
  if (policy?.condition === 'none') return t`Its restart condition is none.`;
  if (policy?.condition === 'on-failure' && exitCode === 0)
    return t`Its restart condition is on-failure, and exit code 0 is no failure.`;
  if (!policy?.maxAttempts) return t`Its restart policy allows no more restarts.`;
  return plural(policy.maxAttempts, {
    one: 'Its restart policy allows one attempt (max_attempts), which is used up.',
    other: 'Its restart policy allows # attempts (max_attempts), which are used up.',
  });
}
