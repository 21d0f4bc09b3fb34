/** Decides which measures of an experiment apply, and in which of them a change has made a difference. */
import { median, rankScore } from '../../lib/statistics.ts';
import { type Figures, MEASURES, type Measure } from '../../protocol/outcome.ts';
import type { Run, Variant } from '../../protocol/what-if.ts';

export interface Difference {
  measure: Measure;
  /** True if the change has made it smaller. */
  isLess: boolean;
  /** The medians without and with the change. `Infinity` stands for never. */
  before: number;
  after: number;
}

/** Luck passes this z score with a probability of 1 in 500, so in fewer than 1 in 80 questions with six measures. */
const CLEAR_SCORE = 3.09;
/** Luck passes this one in 1 of 20 questions. */
const LIKELY_SCORE = 1.96;
/** A smaller shift may be real, as the few milliseconds for another manager are, but nobody would notice it. */
const LEAST_SHARE = 0.03;
const LEAST_SECONDS = 0.02;

export const isTime = (measure: Measure): boolean => ['noticed', 'leaderless', 'recovered'].includes(measure);

/** A measure applies to all runs if any run has it. */
export const measuresOf = (variants: readonly Pick<Variant, 'runs'>[]): Measure[] =>
  MEASURES.filter((measure) => variants.some(({ runs }) => runs.some(({ figures }) => measure in figures)));

/** A run without a measure has lost nothing. One with no failure to notice, or no clients, has no figure for that. */
export function figureOf({ figures }: Pick<Run, 'figures'>, measure: Measure): number | null | undefined {
  const figure = figures[measure];
  return figure === undefined && measure !== 'noticed' && measure !== 'failedRequests' ? 0 : figure;
}

/** The indexes of the runs that have a figure, in the order of `sampleOf`. */
export const sampledRuns = (runs: readonly Pick<Run, 'figures'>[], measure: Measure): number[] =>
  runs.flatMap((run, index) => (figureOf(run, measure) === undefined ? [] : index));

export const figuresOf = (run: Run, measures: readonly Measure[]): Figures =>
  Object.fromEntries(
    measures.map((measure) => [measure, figureOf(run, measure)]).filter(([, figure]) => figure !== undefined),
  );

/** Never is later than any time, so such runs keep their weight in a median or a rank. */
export const sampleOf = (runs: readonly Pick<Run, 'figures'>[], measure: Measure): number[] =>
  sampledRuns(runs, measure).map((index) => figureOf(runs[index]!, measure) ?? Number.POSITIVE_INFINITY);

/** The services that the change has taken away in any run, in the given way. */
export const withdrawnIn = ({ runs }: Pick<Variant, 'runs'>, way: 'shutDown' | 'unpublished'): string[] => [
  ...new Set(runs.flatMap((run) => run[way] ?? [])),
];

/** True if the change makes this happen in more runs than luck explains. */
export function isMoreFrequent(unchanged: Variant, changed: Variant, happens: (run: Run) => boolean): boolean {
  const counted = ({ runs }: Variant): number[] => runs.map((run) => Number(happens(run)));
  return rankScore(counted(unchanged), counted(changed)) >= CLEAR_SCORE;
}

/** Lists the measures in which two variants differ by more than their noise. */
export function differencesOf(unchanged: Pick<Variant, 'runs'>, changed: Pick<Variant, 'runs'>): Difference[] {
  return measuresOf([unchanged, changed]).flatMap((measure) => {
    const [first, second] = [sampleOf(unchanged.runs, measure), sampleOf(changed.runs, measure)];
    if (first.length === 0 || second.length === 0) return [];
    const score = rankScore(first, second);
    const [before, after] = [median(first), median(second)];
    const isClear = Math.abs(score) >= CLEAR_SCORE && isNoticeable(measure, first, second);
    return isClear ? { measure, isLess: score < 0, before, after } : [];
  });
}

/** Runs without an end count by their number, so that one of them does not make every shift of the others noticeable. */
function isNoticeable(measure: Measure, first: readonly number[], second: readonly number[]): boolean {
  const endless = (sample: readonly number[]): number[] => sample.map((figure) => Number(!Number.isFinite(figure)));
  if (Math.abs(rankScore(endless(first), endless(second))) >= LIKELY_SCORE) return true;
  const [before, after] = [mean(first.filter(Number.isFinite)), mean(second.filter(Number.isFinite))];
  return Math.abs(after - before) >= Math.max(LEAST_SHARE * before, isTime(measure) ? LEAST_SECONDS : 0);
}

/** In how many of its runs a variant has some harm. */
interface Frequency {
  count: number;
  total: number;
}

/**
 * Returns 1 if a change makes a grave harm more frequent, -1 if it makes it rarer, and otherwise 0. One run is enough
 * to blame it for a harm that never happens without it.
 */
export function graveShift(usual: Frequency, changed: Frequency): number {
  if (usual.count === 0) return Math.sign(changed.count);
  if (usual.count === usual.total && changed.count === 0) return -1;
  const sample = ({ count, total }: Frequency): number[] =>
    Array.from({ length: total }, (_, run) => Number(run < count));
  const score = rankScore(sample(usual), sample(changed));
  return Math.abs(score) >= (changed.count === 0 ? LIKELY_SCORE : CLEAR_SCORE) ? Math.sign(score) : 0;
}

/** True if one sample is at least twice the other, by more than luck. */
export function isClearlyApart(first: readonly number[], second: readonly number[]): boolean {
  const [one, other] = [median(first), median(second)];
  return Math.max(one, other) >= 2 * Math.min(one, other) && Math.abs(rankScore(first, second)) >= CLEAR_SCORE;
}

const mean = (sample: readonly number[]): number => sample.reduce((sum, value) => sum + value, 0) / sample.length;
