/** The steps of the current story. Where there is little room, only the current step shows its label. */
import { t } from '@lingui/core/macro';
import { Check, X } from 'lucide-react';
import type { StoryStep, StoryView } from '../../../protocol/story.ts';

function labelOf(step: StoryStep, nodes: readonly string[]): string {
  const node = nodes.length === 1 && nodes[0]!.length <= 12 ? nodes[0] : undefined;
  const labels: Record<StoryStep, string> = {
    'leader-fails': t`Leader fails`,
    'node-fails': t`Node fails`,
    timers: t`Timers run out`,
    election: t`Election`,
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

export function StepBar({ story, className }: { story: StoryView; className: string }) {
  const { steps, step: current, nodes, phase } = story;
  const labelled = Math.min(current, steps.length - 1);
  const roomForLabels =
    steps.length > 5 ? '@max-[1300px]:hidden' : steps.length > 3 ? '@max-[1080px]:hidden' : '@max-[860px]:hidden';
  return (
    <ol
      aria-label={t`Steps`}
      className={`${className} min-w-0 items-center gap-1.5 text-body whitespace-nowrap @min-[1080px]:gap-2`}
    >
      {steps.map((step, index) => {
        const isStuck = index === current && phase.is === 'recap';
        const badge =
          index < current
            ? 'bg-t2 text-stage'
            : index > current
              ? 'border border-line2 text-t3'
              : `${isStuck ? 'bg-danger' : 'bg-accent'} text-on-inverse`;
        const label = index === current ? 'font-bold text-t1' : index < current ? 'text-t2' : 'text-t3';
        return (
          <li
            key={step}
            aria-label={labelOf(step, nodes)}
            aria-current={index === current ? 'step' : undefined}
            className="flex items-center gap-1.5 @min-[1080px]:gap-2"
          >
            {index > 0 && <span aria-hidden="true" className="h-px w-2 bg-line2 @min-[1240px]:w-4" />}
            <span
              aria-hidden="true"
              className={`grid size-5 flex-none place-items-center rounded-full text-caption leading-none font-bold ${badge}`}
            >
              {index < current ? (
                <Check size={13} strokeWidth={3} />
              ) : isStuck ? (
                <X size={13} strokeWidth={3} />
              ) : (
                index + 1
              )}
            </span>
            <span className={`${label} ${index === labelled ? '' : roomForLabels}`}>{labelOf(step, nodes)}</span>
          </li>
        );
      })}
    </ol>
  );
}
