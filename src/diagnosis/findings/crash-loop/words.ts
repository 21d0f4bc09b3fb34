import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { servicePs, taskName } from '../../words/findings/service-words.ts';
import { type Explanation, exitExplanation, mayStayUp } from '../../words/findings/task-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'crash-loop'> = ({ subject: { name: service }, figures }) => {
  const { exitCode, slots, others = 0, nearly = 0 } = figures;
  const { cause, remedy } = loopExplanation(figures);
  const task = taskName(figures.task, figures.node);
  return {
    symptom:
      exitCode === null
        ? t`${task} keeps exiting.`
        : figures.isJob
          ? t`The tasks of the job ${service} keep exiting with code ${exitCode}.`
          : plural(slots, {
              one: `${task} keeps exiting with code ${exitCode}.`,
              other: `# tasks of ${service} keep exiting with code ${exitCode}.`,
            }),
    cause: sentences(
      cause,
      others > 0 &&
        plural(others, {
          one: 'One more task keeps exiting with another code.',
          other: '# more tasks keep exiting with other codes.',
        }),
      nearly > 0 &&
        (figures.isGlobal
          ? plural(nearly, {
              one: 'On one more node, two tasks in a row have exited.',
              other: 'On # more nodes, two tasks in a row have exited.',
            })
          : plural(nearly, {
              one: 'In one more replica, two tasks in a row have exited.',
              other: 'In # more replicas, two tasks in a row have exited.',
            })),
    ),
    remedy,
    command: figures.reason.is === 'error' ? logsOf(service) : servicePs(service),
  };
};

const logsOf = (service: string): string => `docker service logs ${service}`;

/** A failed request need not be the reason for the exit, so it is stated beside the log. */
function loopExplanation(figures: FindingFigures['crash-loop']): Explanation {
  const { cause, remedy } = exitExplanation(figures);
  const { unreached: target, isReached, regained = [], reason, lacks, stillFailing } = figures;
  const prospect = (reached: string): string =>
    stillFailing ? t`Its last request to ${stillFailing} failed too.` : mayStayUp(reached);
  if (lacks && (!target || isReached) && reason.is === 'error')
    return {
      cause: sentences(cause, t`${lacks}, which it uses, has no running task.`),
      remedy: t`First get ${lacks} running. If it still exits after that, read its whole log.`,
    };
  const service = listOf(regained);
  if (service && (!target || isReached) && reason.is === 'error')
    return {
      cause: sentences(
        cause,
        regained.length > 1
          ? t`Tasks of ${service}, which it uses, had just ended.`
          : t`A task of ${service}, which it uses, had just ended.`,
        prospect(service),
      ),
      remedy: '',
    };
  if (!target || reason.is !== 'error') return { cause, remedy };
  return {
    cause: sentences(cause, t`Its request to ${target} had just failed.`, isReached && prospect(target)),
    remedy: isReached
      ? ''
      : t`First find out why it cannot reach ${target}, and whether the other services that it uses run. If it still exits after that, read its whole log.`,
  };
}
