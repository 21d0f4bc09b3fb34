/** One decision of the scheduler: the nodes that its filters rejected, and the ranking of the rest. */
import { t } from '@lingui/core/macro';
import { filterName } from '../../../diagnosis/words/reasons.ts';
import { listed } from '../../../diagnosis/words/wording.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { type DecisionText, readDecision } from '../../narration/read-decision.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { serviceWithId } from '../../state/rows.ts';
import { Evidence, Table } from './evidence.tsx';
import { ObjectLink } from './object-link.tsx';
import { WhyNot } from './why-not.tsx';

export function Decision({ event }: { event: TraceEvent }) {
  const decision = readDecision(
    event,
    serviceWithId(useCluster.getState().snapshot, objectId(event.objects, 'service'))?.name,
  );
  if (!decision) return null;
  const { summary, note, columns, rows, chosen, rejected: refused, rejections: refusals } = decision;
  const time = timeText(event.at, 0);
  const counts = refusals.map(([filter, count]) => `${filterName(filter)} (${count})`).join(', ');
  return (
    <Evidence title={t`The scheduler's decision`} note={`${t`Made at ${time}.`} ${summary} ${note}`}>
      {rows.length > 0 && (
        <Table
          name={t`Eligible nodes`}
          columns={columns}
          rows={rows.map(([node = '', ...figures]) => ({
            key: node,
            isHighlighted: node === chosen,
            cells: [node === chosen ? `${node}\u00a0✓` : node, ...figures],
          }))}
        />
      )}
      {refused.length > 0 ? (
        <Rejected decision={decision} />
      ) : (
        counts && <p className="mt-1 text-small text-t2">{t`Rejected by: ${counts}.`}</p>
      )}
      <WhyNot task={objectId(event.objects, 'task')} />
    </Evidence>
  );
}

function Rejected({ decision: { rejected: refused } }: { decision: DecisionText }) {
  return (
    <Table
      name={t`Rejected nodes`}
      columns={[t`Rejected`, t`Reason`]}
      rows={refused.map(({ node, words, also }) => {
        const filters = listed(also.map(filterName));
        return {
          key: node,
          cells: [
            <ObjectLink key="node" to={`machine:${node}`}>
              {node}
            </ObjectLink>,
            filters ? `${words} ${t`It would also have failed: ${filters}.`}` : words,
          ],
        };
      })}
    />
  );
}
