import { t } from '@lingui/core/macro';
import type { RunningTasksSurprise } from '../../../protocol/surprise.ts';
import { listOf } from '../../words/wording.ts';

export function runningTasksText({ difference, task, hasOthers, ...surprise }: RunningTasksSurprise): string {
  const nodes = listOf(surprise.nodes);
  if (difference === 'twice')
    return hasOthers
      ? t`${task} and other tasks run twice, because the leader cannot stop the old copies.`
      : t`${task} runs twice, because the leader cannot stop the old copy on ${nodes}.`;
  return hasOthers
    ? t`Tasks have died on ${nodes}, and only a leader could replace them.`
    : t`${task} has died on ${nodes}, and only a leader could replace it.`;
}
