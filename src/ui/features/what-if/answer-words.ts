/** Words the names and figures of an answer's measures, and the part that luck plays. */
import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { isTime, measuresOf, sampleOf } from '../../../diagnosis/what-if/differences.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { isPaused, type Measure } from '../../../protocol/outcome.ts';
import type { Answer, Run, Variant } from '../../../protocol/what-if.ts';
import { decimalText } from '../../narration/time-text.ts';

/** `figure` is `Infinity` for never. */
export function figureText(measure: Measure, figure: number): string {
  if (!Number.isFinite(figure)) return measure === 'leaderless' || !isTime(measure) ? t`no end` : t`never`;
  return isTime(measure) ? secondsText(figure, 1) : figure.toLocaleString(i18n.locale);
}

function secondsText(seconds: number, decimals: number): string {
  if (seconds > 0 && seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  const digits = seconds === 0 || seconds >= 100 ? 0 : decimals;
  return `${decimalText(seconds, digits)} s`;
}

export const roughly = (seconds: number): string =>
  secondsText(seconds < 1 ? Number(seconds.toPrecision(1)) : seconds, seconds < 3 ? 1 : 0);

const allRuns = (variants: readonly Pick<Variant, 'runs'>[]): Run[] => variants.flatMap(({ runs }) => runs);

/** The nodes that any of the runs picks, in the order of their names. */
export const nodesIn = (runs: readonly Run[], pick: (run: Run) => readonly string[]): string[] =>
  [...new Set(runs.flatMap(pick))].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** Leaves out a node that was back before it was marked Down. */
const awaitedNodes = ({ figures, failedNodes, markedDown }: Run): readonly string[] =>
  figures.noticed === null ? failedNodes : markedDown;

/** The update is paused, and nothing else is wrong. */
const isOnlyPaused = ({ update, short, shutDown, figures }: Run): boolean =>
  isPaused(update) && short.length === 0 && !shutDown && figures.leaderless !== null;

export function measureTitle(measure: Measure, variants: readonly Pick<Variant, 'runs'>[]): string {
  const runs = allRuns(variants);
  switch (measure) {
    case 'noticed': {
      const [first, second] = variants.map((one) => nodesIn(one.runs, awaitedNodes)).filter(({ length }) => length > 0);
      if (!first || runs.some(({ figures, failedNodes }) => 'noticed' in figures && failedNodes.length === 0))
        return t`Until the managers notice a failure`;
      const [nodes, others] = [shortList(first), shortList(second ?? first)];
      if (nodes !== others) return t`Until marked Down: ${nodes}, or with the change ${others}`;
      const count = first.length;
      return plural(count, { one: `Until ${nodes} is marked Down`, other: `Until ${nodes} are marked Down` });
    }
    case 'leaderless':
      return t`Time without a leader`;
    case 'recovered':
      if (runs.some(({ update }) => update)) return t`Until the update has ended and all tasks run`;
      return runs.some(({ disturbed }) => disturbed.length > 0)
        ? t`Until all tasks run`
        : t`Until the swarm works again`;
    case 'failedRequests':
      return t`Failed requests`;
    case 'lostData':
      return t`Lost rows, keys or files`;
    case 'falseAlarms':
      return t`Working nodes marked Down, in a minute`;
  }
}

/** Splits the measures into those with something to draw, and those that are 0 in every run. */
export function chartedMeasures({ variants }: Answer): { charted: Measure[]; zero: Measure[] } {
  const runs = allRuns(variants);
  const isZero = (measure: Measure): boolean => sampleOf(runs, measure).every((figure) => figure === 0);
  // Without tasks at stake, the recovery is only the time without a leader again.
  const isRepeated = (measure: Measure): boolean =>
    measure === 'recovered' && runs.every(({ disturbed }) => disturbed.length === 0) && !isZero(measure);
  // If no node has failed, the managers notice only false alarms, which have a row of their own.
  const isMistaken = (measure: Measure): boolean =>
    measure === 'noticed' &&
    runs.some(({ figures }) => figures.falseAlarms) &&
    runs.every(({ failedNodes }) => failedNodes.length === 0);
  const measures = measuresOf(variants).filter((measure) => !isRepeated(measure) && !isMistaken(measure));
  return { charted: measures.filter((measure) => !isZero(measure)), zero: measures.filter(isZero) };
}

export function zeroText(measure: Measure): string {
  if (measure === 'leaderless') return t`The swarm kept its leader in every run.`;
  if (measure === 'failedRequests') return t`No request failed in any run.`;
  return measure === 'lostData' ? t`No data was lost in any run.` : t`No task was missing in any run.`;
}

export function luckText(answer: Answer): string {
  const [{ runs }] = answer.variants as [Variant];
  const measure = (['leaderless', 'recovered'] as const).find((one) => chartedMeasures(answer).charted.includes(one));
  if (!measure) return t`No luck was needed: the swarm kept its leader and its tasks in every run.`;
  const sample = sampleOf(runs, measure);
  const ended = sample.filter(Number.isFinite);
  const [count, total] = [ended.length, sample.length];
  if (runs.every(isOnlyPaused)) return t`It was no bad luck: the update fails in all ${total} runs.`;
  if (count === 0) return t`It was no bad luck: the swarm recovers in none of ${total} runs.`;
  if (count < total) return t`Luck decides: the swarm recovers in ${count} of ${total} runs.`;
  const [least, most] = [secondsText(Math.min(...ended), 1), secondsText(Math.max(...ended), 1)];
  if (least === most) return t`Luck plays no part: every run takes ${least}.`;
  return measure === 'leaderless'
    ? t`By luck alone, the election takes from ${least} to ${most}.`
    : t`By luck alone, the recovery takes from ${least} to ${most}.`;
}
