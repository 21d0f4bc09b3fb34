/** The title of a stack that can be collapsed, with how many of its services have all their tasks. */
import { t } from '@lingui/core/macro';
import { ChevronDown, ChevronRight } from 'lucide-react';
import type { JSX } from 'react';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import type { Measure } from '../shared/geometry.ts';
import { type Group, membersOf } from './diagram.ts';
import type { Collapsing } from './use-collapsing.ts';

/** The chevron, the gaps and the summary's padding. */
const DECORATION_WIDTH = 34;

export function StackToggle(props: { group: Group; collapsing: Collapsing; children: string }): JSX.Element {
  const { group, collapsing, children } = props;
  const isCollapsed = collapsing.collapsed.has(group.id);
  const Chevron = isCollapsed ? ChevronRight : ChevronDown;
  const members = membersOf(group);
  const complete = members.filter(
    ({ replicas }) => !replicas || (replicas.count >= replicas.desired && !replicas.isFailing),
  ).length;
  return (
    <button
      type="button"
      aria-expanded={!isCollapsed}
      onClick={() => collapsing.onToggle(group.id)}
      className="flex size-full items-center gap-1 rounded-control bg-card hover:bg-raise"
    >
      <Chevron size={16} aria-hidden="true" className="flex-none" />
      {children}{' '}
      <span
        className={`rounded-sm px-1 ${members.some(({ replicas }) => replicas?.isFailing) ? 'bg-danger text-on-inverse' : 'font-normal text-t2'}`}
      >
        {summaryOf(complete, members.length)}
      </span>
    </button>
  );
}

/** Returns the width that the toggle needs besides the title. It does not depend on the state of the services. */
export function toggleWidth(group: Group, measure: Measure): number {
  const total = membersOf(group).length;
  return DECORATION_WIDTH + Math.ceil(measure(summaryOf(total, total), SMALL_FONT_SIZE, 700));
}

const summaryOf = (complete: number, total: number): string => t`${complete} of ${total} services up`;
