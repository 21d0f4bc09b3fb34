/** Decides which stacks of a large diagram show only their title. */
import { useState } from 'react';
import { type Diagram, type Group, isLarge, membersOf } from './diagram.ts';
import type { TestMark } from './test-marks.ts';

export interface Collapsing {
  /** Ids of groups. */
  readonly collapsed: ReadonlySet<string>;
  onToggle(id: string): void;
}

/**
 * Stacks begin collapsed. One is open after the user has expanded it, and while a link, a failure or a request in it is
 * explained. Returns null for a diagram that is small or has only one group. `picked` is the id of a link.
 */
export function useCollapsing(
  diagram: Diagram | null,
  picked: string | null,
  testMarks: ReadonlyMap<string, TestMark>,
): Collapsing | null {
  const [expanded, setExpanded] = useState<readonly string[]>([]);
  if (!diagram || !isLarge(diagram) || diagram.groups.length < 2) return null;
  const isExplained = (group: Group): boolean =>
    membersOf(group).some(({ name }) => testMarks.has(name)) ||
    group.links.has(picked ?? '') ||
    diagram.calls.some((call) => call.group === group.id);
  const collapsed = diagram.groups.filter((group) => !expanded.includes(group.id) && !isExplained(group));
  return {
    collapsed: new Set(collapsed.map(({ id }) => id)),
    onToggle: (id) => setExpanded(expanded.includes(id) ? expanded.filter((one) => one !== id) : [...expanded, id]),
  };
}
