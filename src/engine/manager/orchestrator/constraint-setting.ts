/** Picks the one constraint that a decision about nodes is put down to. */
import { acceptedConstraints, nodeMatches } from '../../../docker/constraints.ts';
import type { Setting } from '../../../protocol/settings.ts';
import { serviceSetting } from '../../store/concerned.ts';
import type { Node, Task } from '../../store/objects.ts';

/** Returns the constraint that the fewest of these nodes meet, or null if they meet all. */
export function strictestConstraint(
  task: Task,
  constraints: readonly string[],
  nodes: readonly Node[],
): Setting | null {
  let [strictest, fewest] = ['', nodes.length];
  for (const expression of constraints) {
    const parsed = acceptedConstraints([expression]);
    const matching = nodes.filter((node) => nodeMatches(parsed, node)).length;
    if (matching < fewest) [strictest, fewest] = [expression, matching];
  }
  return strictest ? serviceSetting(task, 'constraint', strictest) : null;
}
