/** One decision of the scheduler: the nodes that its filters rejected, and the ranking of the rest. */
import { t } from '@lingui/core/macro';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { filterName } from '../../../diagnosis/words/reasons.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';
import { namesOf, objectId, subjectsOf } from '../../narration/event-subjects.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import {
  filledText,
  filterText,
  hasDetails,
  placementOf,
  type RejectedNode,
  rankText,
} from '../../views/scheduler/placement.ts';
import { Evidence, Table } from './evidence.tsx';
import { ObjectLink } from './object-link.tsx';
import { WhyNot } from './why-not.tsx';

export function Decision({ event }: { event: TraceEvent }) {
  if (!hasDetails(event)) return null;
  const { snapshot } = useCluster.getState();
  const { service } = subjectsOf(event, namesOf(snapshot));
  const placement = placementOf(event, snapshot, service);
  const { ranked, rejected, chosen, filled } = placement;
  const time = timeText(event.at, 0);
  const counts = Object.entries((event.kind === 'scheduler.decision' && event.data.filters) || {})
    .map(([filter, count]) => `${filterName(filter as SchedulerFilter)} (${count})`)
    .join(', ');
  const outcome = sentences(`${filterText(placement)}.`, chosen && rankText(placement));
  const note = sentences(t`Made at ${time}.`, outcome, filled > 0 && filledText(filled));
  return (
    <Evidence title={t`The scheduler's decision`} note={note}>
      {ranked.length > 0 && (
        <Table
          name={t`Eligible nodes`}
          columns={[t`Node`, t`Recent failures`, t`Tasks of ${service}`, t`All tasks`]}
          rows={ranked.map(({ node, failures, serviceTasks, allTasks }) => ({
            key: node,
            isHighlighted: node === chosen,
            cells: [node === chosen ? `${node}\u00a0✓` : node, failures, serviceTasks, allTasks],
          }))}
        />
      )}
      {rejected.length > 0 ? (
        <Rejected nodes={rejected} />
      ) : (
        counts && <p className="mt-1 text-small text-t2">{t`Rejected by: ${counts}.`}</p>
      )}
      <WhyNot task={objectId(event.objects, 'task')} />
    </Evidence>
  );
}

function Rejected({ nodes }: { nodes: readonly RejectedNode[] }) {
  return (
    <Table
      name={t`Rejected nodes`}
      columns={[t`Rejected`, t`Reason`]}
      rows={nodes.map(({ node, reason, otherFilters }) => {
        const others = otherFilters.join(', ');
        return {
          key: node,
          cells: [
            <ObjectLink key="node" to={`machine:${node}`}>
              {node}
            </ObjectLink>,
            sentences(reason, others && t`It would also have failed: ${others}.`),
          ],
        };
      })}
    />
  );
}
