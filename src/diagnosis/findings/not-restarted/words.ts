/** The user-facing text for the finding that a failed task is not restarted. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { forceUpdate } from '../../words/findings/remedy.ts';
import { exitExplanation, exitText } from '../../words/findings/task-words.ts';
import { type FindingTextBuilder, sentences } from '../../words/findings/words.ts';
import { taskName } from '../../words/names.ts';

export const words: FindingTextBuilder<'not-restarted'> = ({ subject: { name: service }, figures }) => {
  const { count, policy, exit, isOutdated } = figures;
  const task = taskName(figures.task, figures.node);
  return {
    // Such a task need not have ended: it may never have started, or still run on a node that was lost.
    symptom: plural(count, { one: `${task} is not restarted.`, other: `# tasks of ${service} are not restarted.` }),
    cause: policyText(policy, exit?.exitCode),
    details: sentences(
      isOutdated && t`The task keeps the policy of the spec that it was created with.`,
      exit && exit.exitCode !== null && exitText(exit),
      exit && exit.reason.is !== 'finished' && exitExplanation(exit).cause,
    ),
    remedy: [t`Remove the cause.`, forceUpdate(service, 'advice-followed')],
    prevention: () => ({
      remedy:
        policy?.condition === 'any'
          ? t`Remove \`max_attempts\` from the \`restart_policy\`.`
          : t`Set the \`restart_policy\`'s condition to any, without \`max_attempts\`. If the program is meant to run once, use \`mode: replicated-job\` instead.`,
      setting: ['deploy', 'restart_policy'],
    }),
  };
};

function policyText(policy: FindingFigures['not-restarted']['policy'], exitCode: number | null | undefined): string {
  if (policy?.condition === 'none') return t`Its restart condition is \`none\`.`;
  if (policy?.condition === 'on-failure' && exitCode === 0)
    return t`Its restart condition is \`on-failure\`, and exit code 0 is no failure.`;
  if (!policy?.maxAttempts) return t`Its restart policy allows no more restarts.`;
  return plural(policy.maxAttempts, {
    one: 'Its restart policy allows one attempt (`max_attempts`), which is used up.',
    other: 'Its restart policy allows # attempts (`max_attempts`), which are used up.',
  });
}
