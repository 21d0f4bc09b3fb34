/** One respect in which the runs with a change are set against those without it. */
import { median } from '../../../lib/statistics.ts';
import type { Harm, Measure } from '../../../protocol/outcome.ts';
import type { Run } from '../../../protocol/what-if.ts';

export interface Contrast {
  harm: Harm;
  /** `even`: a grave harm that the change neither adds nor removes. */
  is: 'better' | 'worse' | 'even';
  /** What would happen. It continues a sentence, as in "Better: …". */
  claim: string;
  /** Why, in whole sentences. Empty if the runs do not show it. */
  reason: string;
  /** The service that it is about. */
  service?: string;
  /** A line of the answer's table. */
  row: { title: string; cells: readonly [usual: string, changed: string] };
  /** By how much it differs, from 0 to 1. With 0, it never makes a trade-off. */
  size: number;
  /** It makes a trade-off of any gain, even a graver one. */
  isCostly?: boolean;
  measure?: Measure;
  /** Says whether a run has this harm. */
  happens?(run: Run): boolean;
}

export const isUsual = (runs: readonly Run[], happens: (run: Run) => boolean): boolean =>
  2 * runs.filter(happens).length > runs.length;

export const medianOf = (runs: readonly Run[], figure: (run: Run) => number): number => median(runs.map(figure));

export const sizeOf = (before: number, after: number): number =>
  before === after ? 0 : 1 - Math.min(before, after) / Math.max(before, after);
