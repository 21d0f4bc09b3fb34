/** The user-facing text for the finding that a service's tasks keep exiting. `figures` is the data from rule.ts. */

import { t } from '@lingui/core/macro';
import { programMismatchIn } from '../../../docker/program-mismatch.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { explainLoopback } from '../../words/findings/loopback-words.ts';
import { exitExplanation } from '../../words/findings/task-words.ts';
import type { Explanation, FindingText, FindingTextBuilder } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';
import { taskName } from '../../words/names.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'crash-loop'> = ({ subject: { name: service }, figures }) => {
  const { exitCode, slots, isJob, reason } = figures;
  const task = taskName(figures.task, figures.node);
  return {
    symptom: figures.isRecovering
      ? t`${task} kept exiting, but is staying up so far.`
      : exitCode === null
        ? t`${task} keeps exiting.`
        : isJob || slots > 1
          ? t`Tasks of ${service} keep exiting with code ${exitCode}.`
          : t`${task} keeps exiting with code ${exitCode}.`,
    ...exitExplanation(figures),
    ...(reason.is === 'error' && { command: `docker service logs ${service}`, ...dependencyAdvice(figures) }),
    ...(reason.is === 'error' && !figures.isRecovering && mistakeText(task, figures)),
  };
};

/** A quoted command, or a call to a wrong name or port, says more than the log. */
function mistakeText(
  task: string,
  { mismatch, loopback, unreached: target, log }: FindingFigures['crash-loop'],
): Partial<FindingText> {
  const program = programMismatchIn(log);
  if (program) return explainMismatch(program);
  if (loopback) return explainLoopback(loopback);
  if (!mismatch || !target) return {};
  return {
    symptom: t`${task} keeps exiting after it fails to call ${target}.`,
    ...explainMismatch(mismatch),
    details: log && t`Its log says: “${log}”`,
  };
}

/** Adds advice about a dependency. A failed request need not be the reason for the exit, so the cause stays. */
function dependencyAdvice(figures: FindingFigures['crash-loop']): Partial<Explanation> {
  const { unreached, isReached, regained = [], lacks, stillFailing } = figures;
  // Name the likeliest dependency: one that failed just before the exit and is still not reached, one without a running
  // task, one that fails now, and last those that answer again.
  const target = (!isReached && unreached) || lacks || stillFailing || shortList(regained) || unreached;
  if (!target) return {};
  return {
    details: target === unreached && t`Its request to ${target} had just failed.`,
    remedy: t`Check that it can reach ${target}, which needs a running task and a network in common.`,
  };
}
