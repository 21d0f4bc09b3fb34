/** The four stages of a decision in words. A click shows the picture at that stage. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { assignText, filterText, type Placement, pendingText, rankText } from './placement.ts';
import { STAGES, type Stage } from './subject.ts';

interface Props {
  placement: Placement;
  stage: Stage;
  isPending: boolean;
  onChoose(stage: Stage): void;
}

export function StageList({ placement, stage, isPending, onChoose }: Props): JSX.Element {
  const words: Record<Stage, [title: string, text: string]> = {
    pending: [t`Pending`, pendingText(placement)],
    filter: [t`Filter`, placement.isPreassigned ? t`Only this task's own node is checked.` : filterText(placement)],
    rank: [t`Rank`, rankText(placement)],
    assign: [t`Assign`, assignText(placement, isPending)],
  };
  return (
    <ol className="sched-stages">
      {STAGES.map((one, index) => (
        <li key={one} data-ahead={index > STAGES.indexOf(stage) || undefined}>
          <button type="button" aria-current={one === stage ? 'step' : undefined} onClick={() => onChoose(one)}>
            <span className="sched-number">{index + 1}</span>{' '}
            <span>
              <b>{words[one][0]}</b> <span className="sched-sentence">{words[one][1]}</span>
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
