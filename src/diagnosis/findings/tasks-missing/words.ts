import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { servicePs } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'tasks-missing'> = ({ subject: { name: service }, figures }) => {
  const { running, counted, desired, unreported = 0, paused = 0 } = figures;
  const nodes = listOf(figures.lostOn ?? []);
  return {
    symptom: figures.isOutdated
      ? t`Only ${running} of the tasks of ${service} that the remaining managers know are running.`
      : t`${service} has ${running} of ${desired} tasks running.`,
    cause: sentences(
      paused > 0 && plural(paused, { one: 'One of these is paused.', other: '# of these are paused.' }),
      nodes && t`It has lost tasks on ${nodes}.`,
      figures.isStopping && t`Old tasks that are still stopping are not counted.`,
      unreported > 0 &&
        plural(unreported, {
          one: 'One more has started, but cannot report it.',
          other: '# more have started, but cannot report it.',
        }),
      figures.hasOtherReason && t`Some are missing for another reason in this list.`,
      figures.hasStaleCount
        ? t`Old tasks on nodes that do not answer are not counted.`
        : counted > running && !figures.isStopping && t`The managers still count ${counted}.`,
      shortageCause(figures),
    ),
    command: servicePs(service),
    remedy: '',
  };
};

function shortageCause({ waitsFor, limit, awaited, isDelayed }: FindingFigures['tasks-missing']): string {
  switch (waitsFor) {
    case 'leader':
      return t`Without a working leader, no task is started or replaced.`;
    case 'node':
      return awaited ? replacementText(awaited, limit) : t`A task is on a node that the leader has not heard from.`;
    case 'health':
      return t`The new containers run, but their tasks stay Starting until their health check passes.`;
    case 'start':
      return isDelayed ? t`New tasks wait for the restart delay.` : t`New tasks have been created, and do not run yet.`;
    case null:
      return '';
  }
}

function replacementText(node: string, limit: FindingFigures['tasks-missing']['limit']): string {
  switch (limit) {
    case 'global':
      return t`Tasks of global services are not replaced elsewhere.`;
    case 'never':
      return t`Its restart condition is none, so the tasks on ${node} will not be replaced.`;
    case 'limited':
      return t`Once the leader has given up on ${node} or heard from it, it replaces those tasks that have restart attempts left.`;
    case undefined:
      return t`The leader replaces the tasks of ${node} once it has given up on the node or heard from it.`;
  }
}
