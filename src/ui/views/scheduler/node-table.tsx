/** The nodes of a scheduling decision: the eligible ones in rank order, then those that a filter rejected. */
import { plural, t } from '@lingui/core/macro';
import { Ban, Check } from 'lucide-react';
import type { JSX } from 'react';
import type { Criterion } from '../../../diagnosis/facts/decision-figures.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import type { Placement, RankedNode, RejectedNode } from './placement.ts';
import { filledText } from './placement.ts';

interface Props {
  placement: Placement;
  nodes: ReadonlySet<string>;
  isCompact: boolean;
}

/** A compact table does not repeat a service name longer than this. The heading above it has the name. */
const LONGEST_COMPACT_NAME = 8;

export function NodeTable({ placement, nodes, isCompact }: Props): JSX.Element {
  const { ranked, rejected, eligible, filled, chosen, task, service, decidedBy } = placement;
  const hasName = !isCompact || service.length <= LONGEST_COMPACT_NAME;
  const columns: { criterion: Criterion; title: string }[] = [
    ...(ranked.some(({ failures }) => failures > 0) ? [{ criterion: 'failures', title: t`Failures` } as const] : []),
    { criterion: 'serviceTasks', title: hasName ? t`${service} tasks` : t`Its tasks` },
    { criterion: 'allTasks', title: t`All tasks` },
  ];
  const unlisted = eligible - ranked.length;
  const filters = placement.filters.join(', ');
  const cell = 'border-t border-line px-2 in-data-compact:px-1';
  const count = (node: RankedNode, criterion: Criterion): JSX.Element => (
    <td key={criterion} className={`${cell} ${criterion === decidedBy ? 'font-bold' : ''}`}>
      {node[criterion]}
    </td>
  );
  return (
    <div>
      <table className="w-full border-separate border-spacing-0 text-left text-small">
        <thead className="text-small text-t2">
          <tr className="h-6 *:px-2 *:font-normal in-data-compact:h-4 in-data-compact:*:px-1">
            <th scope="col">{t`Node`}</th>
            <th scope="col">{t`Filter`}</th>
            {ranked.length > 0 &&
              columns.map(({ criterion, title }) => (
                <th key={criterion} scope="col" className="wrap-anywhere in-data-compact:wrap-normal">
                  {title}
                </th>
              ))}
            {ranked.length > 0 && <th scope="col">{t`Assigned`}</th>}
          </tr>
        </thead>
        <tbody>
          {ranked
            .filter(({ node }) => nodes.has(node) || node === chosen)
            .map((row) => (
              <tr key={row.node} className={row.node === chosen ? 'bg-accent-soft' : undefined}>
                <NodeName name={row.node} />
                <td className={`${cell} whitespace-nowrap text-t2`}>
                  <Check size={14} aria-hidden="true" className="mr-1 inline" />
                  {t`Eligible`}
                </td>
                {columns.map(({ criterion }) => count(row, criterion))}
                <td className={cell}>
                  {row.node === chosen && (
                    <Check
                      size={14}
                      role="img"
                      aria-label={t`The scheduler assigned ${task} to this node`}
                      className="text-accent"
                    />
                  )}
                </td>
              </tr>
            ))}
          {byReason(rejected.filter(({ node }) => nodes.has(node))).flatMap((group) =>
            group.map(({ node, filter, reason, otherFilters }, index) => {
              const others = otherFilters.join(', ');
              return (
                <tr key={node}>
                  <NodeName name={node} />
                  {index === 0 && (
                    <td
                      rowSpan={group.length}
                      colSpan={ranked.length > 0 ? columns.length + 2 : 1}
                      className={`${cell} w-full wrap-anywhere ${group.length > 1 ? 'border-l bg-danger-soft' : ''}`}
                    >
                      <b className="text-danger">
                        <Ban size={14} aria-hidden="true" className="mr-1 inline" />
                        {filter}:
                      </b>{' '}
                      {reason} {others && <span className="text-t2">{t`It would also have failed: ${others}.`}</span>}
                    </td>
                  )}
                </tr>
              );
            }),
          )}
        </tbody>
      </table>
      <p className="border-t border-line px-2 pt-1 text-small text-t2 in-data-compact:border-0 in-data-compact:px-0 in-data-compact:pt-0.5 in-data-compact:leading-3.5">
        {unlisted > 0 &&
          `${plural(unlisted, { one: '# more node is eligible.', other: '# more nodes are eligible.' })} `}
        {filled > 0 && `${filledText(filled)} `}
        {t`Filters applied: ${filters}. Counts are from just before the decision.`}
      </p>
    </div>
  );
}

/** Nodes that were rejected for the same reason share its text. */
function byReason(rejected: readonly RejectedNode[]): RejectedNode[][] {
  const groups = new Map<string, RejectedNode[]>();
  for (const one of rejected) {
    const key = [one.filter, one.reason, ...one.otherFilters].join('\n');
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()];
}

export function NodeName({ name }: { name: string }): JSX.Element {
  return (
    <th scope="row" className="border-t border-line p-0">
      <button
        type="button"
        {...objectProps(`machine:${name}`)}
        className="h-6 px-2 in-data-compact:px-1 font-semibold whitespace-nowrap hover:underline phone:h-11"
      >
        {name}
      </button>
    </th>
  );
}
