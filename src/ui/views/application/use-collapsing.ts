/** Decides which stacks of a large diagram show only their title. */
import { useState } from 'react';
import { carries, type Diagram, type Group, isLarge, membersOf } from './diagram.ts';
import type { TestMark } from './test-marks.ts';
import type { Walk } from './use-walk.ts';

export interface Collapsing {
  /** Ids of groups. */
  readonly collapsed: ReadonlySet<string>;
  onToggle(id: string): void;
}

/**
 * Stacks begin collapsed. One is open after the user has expanded it, and while one of its links or failures is being explained.
 * Returns null for a diagram that is small or has only one group. `picked` is the id of a link.
 */
export function useCollapsing(
  diagram: Diagram | null,
  walk: Walk | null,
  picked: string | null,
  testMarks: ReadonlyMap<string, TestMark>,
): Collapsing | null {
  const [expanded, setExpanded] = useState<readonly string[]>([]);
  if (!diagram || !isLarge(diagram) || diagram.groups.length < 2) return null;
  const isExplained = (group: Group): boolean =>
    membersOf(group).some(({ name }) => testMarks.has(name)) ||
    [...group.links.values()].some(
      (link) => link.id === picked || walk?.hops.some((hop) => carries(link, hop.connection)),
    );
  const collapsed = diagram.groups.filter((group) => !expanded.includes(group.id) && !isExplained(group));
  return {
    collapsed: new Set(collapsed.map(({ id }) => id)),
    onToggle: (id) => setExpanded(expanded.includes(id) ? expanded.filter((one) => one !== id) : [...expanded, id]),
  };
}
