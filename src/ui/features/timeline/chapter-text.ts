/** The label and the duration of a chapter. */
import { t } from '@lingui/core/macro';
import type { ChapterStep } from '../../../protocol/beat.ts';
import type { Micros } from '../../../protocol/events.ts';
import { spanText } from '../../narration/time-text.ts';

export function stepLabel(step: ChapterStep, nodes: readonly string[]): string {
  const node = nodes.length === 1 && nodes[0]!.length <= 12 ? nodes[0] : undefined;
  const labels: Record<ChapterStep, string> = {
    'leader-fails': t`Leader fails`,
    'node-fails': t`Node fails`,
    timers: t`Timers run out`,
    election: t`Election`,
    takeover: t`New leader`,
    heartbeats: t`Heartbeats missed`,
    down: node ? t`${node} marked Down` : t`Marked Down`,
    rescheduled: t`Tasks rescheduled`,
    'quorum-lost': t`Quorum lost`,
    'no-leader': t`No leader`,
    'changes-refused': t`Changes refused`,
    'still-serving': t`Containers keep running`,
    'nothing-runs': t`Nothing runs`,
    returns: t`Node returns`,
    rejoins: t`Rejoins the swarm`,
    'no-rebalance': t`Nothing is rebalanced`,
    'task-fails': t`Task ends`,
    'restart-delay': t`Restart delay`,
    'new-task': t`New task runs`,
    stored: t`Desired state stored`,
    created: t`Tasks created`,
    scheduled: t`Tasks scheduled`,
    started: t`Tasks started`,
    stopped: t`Tasks stopped`,
    'update-starts': t`Update starts`,
    slots: t`Replacing tasks`,
    completed: t`Update completed`,
    paused: t`Update paused`,
    'rolled-back': t`Rolled back`,
    'node-leaves': t`Node leaves`,
    partition: t`Partition`,
    heals: t`Partition heals`,
    unseated: t`Leader unseated`,
    'leader-steps-down': t`Leader steps down`,
    'new-cluster': t`New cluster forced`,
    drained: t`Node drained`,
    'crash-loop': t`Exits again`,
    'job-runs': t`Tasks run`,
    'job-completed': t`Job completed`,
    'rollback-starts': t`Rollback starts`,
  };
  return labels[step];
}

/** In whole units: `5 ms`, `13 s`. */
export function durationText(span: Micros): string {
  const [ms, seconds] = [Math.round(span / 1000), Math.round(span / 1e6)];
  if (ms === 0 || seconds >= 100) return spanText(span);
  return ms < 1000 ? `${ms} ms` : `${seconds} s`;
}
