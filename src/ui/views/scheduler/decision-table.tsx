/**
 * The table of one scheduling decision: the eligible nodes in rank order, then those that a filter rejected. The
 * Scheduler view's details and the inspector both show it.
 */
import { plural, t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import type { Criterion } from '../../../diagnosis/facts/decision-metrics.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { NodeName, NodeTable } from './node-table.tsx';
import { filledText, type Placement } from './placement.ts';

interface Props {
  placement: Placement;
  /** The names of the nodes that match the user's filter. Without them, all nodes are listed. */
  nodes?: ReadonlySet<string>;
  /** Draws a node's name, in place of the usual button. */
  nodeLink?(name: string): ReactNode;
}

export function DecisionTable({ placement, nodes, nodeLink }: Props): JSX.Element {
  const { ranked, rejected, rejectingFilters, eligible, filled, chosen, task, service, decidedBy } = placement;
  const titles = { failures: t`Failures`, serviceTasks: t`${service} tasks`, allTasks: t`All tasks` };
  const criteria: Criterion[] = ['serviceTasks', 'allTasks'];
  if (ranked.some(({ failures }) => failures > 0)) criteria.unshift('failures');
  const columns = ranked.length > 0 ? [...criteria.map((one) => titles[one]), t`Assigned`] : [t`Filter`];
  const unlisted = eligible - ranked.length;
  const filters = placement.filters.join(', ');
  // A large batch records only how many nodes each filter rejected.
  const counts = rejected.length > 0 ? '' : rejectingFilters.map((one) => `${one.filter} (${one.rejected})`).join(', ');
  const isListed = (node: string): boolean => nodes?.has(node) ?? true;
  const note = sentences(
    unlisted > 0 && plural(unlisted, { one: '# more node is eligible.', other: '# more nodes are eligible.' }),
    filled > 0 && filledText(filled),
    counts && t`Rejected by: ${counts}.`,
    filters && t`Filters applied: ${filters}. Counts are from just before the decision.`,
  );
  return (
    <NodeTable columns={columns} note={note}>
      {ranked
        .filter(({ node }) => isListed(node) || node === chosen)
        .map((row) => (
          <tr key={row.node} className={row.node === chosen ? 'bg-accent-soft' : undefined}>
            <NodeName name={row.node}>{nodeLink?.(row.node)}</NodeName>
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
        .filter(({ node }) => isListed(node))
        .map(({ node, filter, reason, otherFilters }) => {
          const others = otherFilters.join(', ');
          return (
            <tr key={node}>
              <NodeName name={node}>{nodeLink?.(node)}</NodeName>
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
