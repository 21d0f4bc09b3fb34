/** Builds the caption's sentence about a task that runs twice, has died unreplaced, or is missing. */
import { t } from '@lingui/core/macro';
import type { DifferentTasksSurprise, MissingTasksSurprise, RunningTasksSurprise } from '../../../protocol/surprise.ts';
import { shortList } from '../../words/wording.ts';

export const runningTasksText = (surprise: RunningTasksSurprise): string =>
  surprise.difference === 'too-few' ? tooFewText(surprise) : differenceText(surprise);

function tooFewText({ services: [service = ''], running, desired, obstacle }: MissingTasksSurprise): string {
  return obstacle === 'no-node'
    ? t`${service} runs ${running} of ${desired} tasks, because the scheduler finds no node for the rest.`
    : t`${service} runs ${running} of ${desired} tasks, because its new ones cannot be started.`;
}

/** Returns the shortage alone, for use below a headline that has given the cause. */
export const shortageText = ({ services: [service = ''], running, desired }: MissingTasksSurprise): string =>
  t`${service} runs only ${running} of ${desired} tasks.`;

function differenceText({ difference, task, hasOthers, ...surprise }: DifferentTasksSurprise): string {
  const nodes = shortList(surprise.nodes);
  if (difference === 'twice')
    return hasOthers
      ? t`${task} and other tasks run twice, because the leader cannot stop the old copies.`
      : t`${task} runs twice, because the leader cannot stop the old copy on ${nodes}.`;
  return hasOthers
    ? t`Tasks have died on ${nodes}, and only a leader could replace them.`
    : t`${task} has died on ${nodes}, and only a leader could replace it.`;
}
