/** The user-facing text for the finding that a task fails its health check. `figures` is the data from rule.ts. */

import { t } from '@lingui/core/macro';
import { programMismatchIn } from '../../../docker/program-mismatch.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { explainCheck } from '../../words/mismatches/check-text.ts';
import { taskName } from '../../words/names.ts';

export const words: FindingTextBuilder<'unhealthy'> = ({ figures }) => {
  const { task: name, node, stopped, output } = figures;
  const task = taskName(name, node);
  // The quotation ends before the first value, which may be a password.
  const start = programMismatchIn(output) && /exec: "\S+( -\w(?= ))*/.exec(output)?.[0];
  const effect =
    stopped > 0
      ? t`Swarm replaces an unhealthy task, and sends no requests to a new one until it is healthy.`
      : t`Swarm stops the task if too many checks in a row fail.`;
  return {
    symptom:
      stopped > 1
        ? t`${task} keeps failing its health check.`
        : stopped === 1
          ? t`${task} was stopped as unhealthy.`
          : t`${task} fails its health check.`,
    cause: start
      ? t`The whole line is taken as one program's name, so use \`CMD-SHELL\`: “${start} …”`
      : output
        ? t`The check says: “${output}”`
        : effect,
    details: output && effect,
    ...(node && stopped === 0 && { command: 'docker ps', host: node }),
    remedy: healthRemedy(figures),
    ...explainCheck(output),
    ...(figures.isOverloaded && {
      cause: t`Load is the cause: the check waits in the same queue as the requests.`,
      details: t`While a busy task is replaced, the service can answer even fewer.`,
      remedy: t`End the overload, and allow the check more time with \`--health-timeout\`.`,
    }),
  };
};

function healthRemedy({ unreached: target, output }: FindingFigures['unhealthy']): string {
  if (!target && output.includes('exceeded timeout'))
    return t`Find out why the check is slow, or allow it more time with \`--health-timeout\`.`;
  if (output.includes('exec: "/bin/sh": '))
    return t`The image has no shell, which \`--health-cmd\` needs. Give the test as \`["CMD", …]\` in a stack file, or turn it off with \`--no-healthcheck\`.`;
  const program = /exec: "([^"]*)/.exec(output)?.[1];
  if (program?.includes(' '))
    return t`\`CMD\` starts no shell, so it needs each word as an item of its own. For a whole command line, write \`CMD-SHELL\`.`;
  if (program !== undefined)
    return t`The image cannot run \`${program}\`. Use a program that it has, or install this one.`;
  return target
    ? t`First check that it can reach ${target}. If the check still fails after that, run its command in the container.`
    : t`Run the check's command in the container. If it is wrong, correct it with \`--health-cmd\`. If the program starts slowly, set \`--health-start-period\`.`;
}
