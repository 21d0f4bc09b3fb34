/** One decision of the scheduler in the inspector's Why tab: its outcome, its table, and the question "Why not?". */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import { nameLookupOf, objectId, subjectsOf } from '../../narration/event-subjects.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { DecisionTable } from '../../views/scheduler/decision-table.tsx';
import { filterText, hasDetails, placementOf, rankText } from '../../views/scheduler/placement.ts';
import { Evidence } from './evidence.tsx';
import { ObjectLink } from './object-link.tsx';
import { WhyNot } from './why-not.tsx';

export function SchedulerDecision({ event }: { event: TraceEvent }): JSX.Element | null {
  if (!hasDetails(event)) return null;
  const { snapshot } = useCluster.getState();
  const { service } = subjectsOf(event, nameLookupOf(snapshot));
  const placement = placementOf(event, snapshot, service);
  const time = timeText(event.at, 0);
  const note = sentences(t`Made at ${time}.`, `${filterText(placement)}.`, placement.chosen && rankText(placement));
  return (
    <Evidence title={t`The scheduler's decision`} note={note}>
      <div className="mt-1.5">
        <DecisionTable
          placement={placement}
          nodeLink={(node) => <ObjectLink to={`machine:${node}`}>{node}</ObjectLink>}
        />
      </div>
      <WhyNot task={objectId(event.objects, 'task')} />
    </Evidence>
  );
}
