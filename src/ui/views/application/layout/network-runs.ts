/**
 * Finds where the diagram draws each network's area. A run is a stretch of neighbouring columns on one network, so a
 * network on columns 0, 1 and 3 has two runs. Runs that overlap are nested, the longest outermost.
 */
import type { GraphBox } from './types.ts';

export interface Run {
  readonly network: string;
  readonly first: number;
  last: number;
  /** Runs that share a column have different levels. The longest are at level 0, which is outermost. */
  level: number;
}

/** All boxes of a column must be on the same networks. */
export function networkRuns(columns: readonly (readonly GraphBox[])[]): Run[] {
  const runs: Run[] = [];
  for (const [column, [box]] of columns.entries())
    for (const network of box!.networks) {
      const run = runs.find((one) => one.network === network && one.last === column - 1);
      if (run) run.last = column;
      else runs.push({ network, first: column, last: column, level: 0 });
    }
  runs.sort((a, b) => b.last - b.first - (a.last - a.first));
  for (const [index, run] of runs.entries()) {
    const outer = runs.slice(0, index).filter((other) => run.first <= other.last && other.first <= run.last);
    run.level = Math.max(-1, ...outer.map(({ level }) => level)) + 1;
  }
  return runs;
}
