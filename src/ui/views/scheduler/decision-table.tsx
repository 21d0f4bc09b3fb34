/** A decision's recorded figures: the eligible nodes in rank order, then those that a filter rejected. */
import { plural, t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import type { JSX } from 'react';
import type { Criterion } from '../../../diagnosis/facts/decision-figures.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { NodeName, NodeTable } from './node-table.tsx';
import { filledText, type Placement, rankText } from './placement.ts';

interface Props {
  placement: Placement;
  /** Names of the nodes that match the filter. */
  nodes: ReadonlySet<string>;
}

export function DecisionTable({ placement, nodes }: Props): JSX.Element {
  const { error, event, isPreassigned } = placement;
  return (
    <>
      <div className="flex items-center justify-between gap-2 text-small in-data-compact:text-small/3.5">
        {error ? <p className="font-mono text-small text-danger">{error}</p> : <p>{rankText(placement)}</p>}
        <Button
          size="small"
          onClick={() => useCluster.getState().select(`event:${event.id}`)}
        >{t`Show the event`}</Button>
      </div>
      {(error || !isPreassigned) && <Figures placement={placement} nodes={nodes} />}
    </>
  );
}

function Figures({ placement, nodes }: Props): JSX.Element {
  const { ranked, rejected, eligible, filled, chosen, task, service, decidedBy } = placement;
  const titles = { failures: t`Failures`, serviceTasks: t`${service} tasks`, allTasks: t`All tasks` };
  const criteria: Criterion[] = ['serviceTasks', 'allTasks'];
  if (ranked.some(({ failures }) => failures > 0)) criteria.unshift('failures');
  const columns = ranked.length > 0 ? [...criteria.map((one) => titles[one]), t`Assigned`] : [t`Filter`];
  const unlisted = eligible - ranked.length;
  const filters = placement.filters.join(', ');
  const note = sentences(
    unlisted > 0 && plural(unlisted, { one: '# more node is eligible.', other: '# more nodes are eligible.' }),
    filled > 0 && filledText(filled),
    t`Filters applied: ${filters}. Counts are from just before the decision.`,
  );
  return (
    <NodeTable columns={columns} note={note}>
      {ranked
        .filter(({ node }) => nodes.has(node) || node === chosen)
        .map((row) => (
          <tr key={row.node} className={row.node === chosen ? 'bg-accent-soft' : undefined}>
            <NodeName name={row.node} />
            {criteria.map((criterion) => (
              <td key={criterion} className={criterion === decidedBy ? 'font-bold' : undefined}>
                {row[criterion]}
              </td>
            ))}
            <td className="text-accent">
              {row.node === chosen && (
                <Check size={14} role="img" aria-label={t`The scheduler assigned ${task} to this node`} />
              )}
            </td>
          </tr>
        ))}
      {rejected
        .filter(({ node }) => nodes.has(node))
        .map(({ node, filter, reason, otherFilters }) => {
          const others = otherFilters.join(', ');
          return (
            <tr key={node}>
              <NodeName name={node} />
              <td colSpan={columns.length} className="wrap-anywhere">
                <b className="text-danger">{filter}:</b> {reason}{' '}
                {others && <span className="text-t2">{t`It would also have failed: ${others}.`}</span>}
              </td>
            </tr>
          );
        })}
    </NodeTable>
  );
}
