/**
 * Lists the four stages of a decision, with each filter that ruled out a node. A click shows the diagram at that stage.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { assignText, filterText, type Placement, pendingText, rankText } from './placement.ts';
import { STAGES, type Stage, type Subject } from './subject.ts';
import type { DecisionState } from './use-subject.ts';

const ROW =
  'flex min-h-6 w-full gap-1.5 rounded-control py-1 pr-1 text-left hover:bg-raise aria-[current]:bg-accent-soft phone:min-h-11 phone:items-center';

interface Props {
  state: DecisionState;
  placement: Placement;
  subject: Subject;
  /** Only the current stage has its sentence. */
  isBrief: boolean;
}

export function StageList({ state, placement, subject, isBrief }: Props): JSX.Element {
  const { isPending, isOver, replacedOn, choose } = state;
  const { rejectingFilters, event, isPreassigned } = placement;
  const { stage, filtersApplied = rejectingFilters.length } = subject;
  const isFiltering = stage === 'filter' && filtersApplied < rejectingFilters.length;
  const texts: Record<Stage, [title: string, text: string]> = {
    pending: [t`Pending`, pendingText(placement, replacedOn, isOver && !isPending)],
    filter: [
      t`Filter`,
      isPreassigned ? t`Only this task's own node is checked.` : isFiltering ? '' : filterText(placement),
    ],
    rank: [t`Rank`, rankText(placement)],
    assign: [t`Assign`, assignText(placement, isPending, isOver)],
  };
  const hasText = (one: Stage): boolean => (isBrief ? one === stage : STAGES.indexOf(one) <= STAGES.indexOf(stage));
  return (
    <ol data-view-controls className="-mx-1">
      {STAGES.map((rowStage, index) => (
        <li key={rowStage}>
          <button
            type="button"
            aria-current={rowStage === stage && !isFiltering ? 'step' : undefined}
            className={`${ROW} pl-1`}
            onClick={() => choose(`event:${event.id}`, rowStage)}
          >
            <b className="text-accent">{index + 1}</b>{' '}
            <span>
              <b>{texts[rowStage][0]}</b>{' '}
              <span className={isBrief ? 'text-t2' : 'block text-t2'}>{hasText(rowStage) && texts[rowStage][1]}</span>
            </span>
          </button>
          {rowStage === 'filter' &&
            hasText(rowStage) &&
            rejectingFilters.map(({ filter, rejected }, at) => (
              <button
                key={filter}
                type="button"
                aria-current={isFiltering && at + 1 === filtersApplied ? 'step' : undefined}
                className={`${ROW} justify-between pl-4.5`}
                onClick={() => choose(`event:${event.id}`, 'filter', at + 1)}
              >
                {filter}{' '}
                {at < filtersApplied && <span className="flex-none text-danger">{t`rules out ${rejected}`}</span>}
              </button>
            ))}
        </li>
      ))}
    </ol>
  );
}
