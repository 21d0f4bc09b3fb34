/** Compares the harms that pass: failed requests and outages, and then times. Only a clear difference counts. */
import { plural, t } from '@lingui/core/macro';
import { type Difference, isClearlyApart, isMoreFrequent } from '../../../diagnosis/what-if/differences.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { medianIndex } from '../../../lib/statistics.ts';
import type { Measure } from '../../../protocol/outcome.ts';
import type { Run, Variant } from '../../../protocol/what-if.ts';
import { figureText, measureTitle, nodesIn, roughly } from './answer-words.ts';
import { type Contrast, isUsual, medianOf, sizeOf } from './contrast.ts';
import { lesserReason } from './reasons.ts';

/** The weightiest first. `differences` are those of the two variants. */
export function lesserContrasts(unchanged: Variant, changed: Variant, differences: readonly Difference[]): Contrast[] {
  const of = (measure: Measure): Contrast[] =>
    differences
      // What never ends is a grave harm, and a shift that the medians do not show cannot be told.
      .filter((one) => one.measure === measure && Number.isFinite(one.before + one.after))
      .filter(({ isLess, before, after }) => before !== after && isLess === after < before)
      .map((difference) => measured(difference, unchanged, changed));
  const stops = outages(unchanged, changed);
  return [
    ...of('failedRequests'),
    ...stops,
    ...of('falseAlarms'),
    ...dips(unchanged, changed),
    ...of('leaderless'),
    ...of('recovered'),
    ...depths(unchanged, changed).filter(({ service }) => !stops.some((one) => one.service === service)),
  ];
}

export function measureRow({ measure, before, after }: Difference, variants: readonly Variant[]): Contrast['row'] {
  const cell = (figure: number, { runs }: Variant): string => {
    const text = figureText(measure, figure);
    return measure === 'recovered' && isUsual(runs, isCutOff) ? t`over ${text}` : text;
  };
  return { title: measureTitle(measure, variants), cells: [cell(before, variants[0]!), cell(after, variants[1]!)] };
}

export const isCutOff = ({ ending }: Run): boolean => ending === 'cut-off';

const isUpdate = ({ runs }: Variant): boolean => runs.some(({ update }) => update);

const disturbedIn = (...variants: Variant[]): string =>
  shortList([...new Set(variants.flatMap(({ runs }) => runs.flatMap(({ disturbed }) => disturbed)))]);

function measured(difference: Difference, unchanged: Variant, changed: Variant): Contrast {
  const { measure, isLess, before, after } = difference;
  // An update may well take longer, if it is gentler.
  const isUpdateTime = measure === 'recovered' && isUpdate(unchanged) && isUpdate(changed);
  return {
    harm: measure === 'failedRequests' ? 'requests' : 'time',
    is: isLess ? 'better' : 'worse',
    claim: claimOf(difference, unchanged, changed),
    reason: lesserReason(difference, unchanged.runs, changed.runs),
    row: measureRow(difference, [unchanged, changed]),
    size: isUpdateTime ? 0 : sizeOf(before, after),
    measure,
  };
}

function claimOf({ measure, isLess, before, after }: Difference, unchanged: Variant, changed: Variant): string {
  const [shift, services] = [roughly(Math.abs(after - before)), disturbedIn(unchanged, changed)];
  if (measure === 'failedRequests') {
    const cause = causeText(changed);
    return plural(after, {
      0: `${cause} would typically cost no failed request, instead of ${before}.`,
      one: `${cause} would cost # failed request instead of ${before}.`,
      other: `${cause} would cost # failed requests instead of ${before}.`,
    });
  }
  if (measure === 'falseAlarms')
    return isLess
      ? t`a working node would be marked Down less often.`
      : t`a working node would be marked Down by mistake.`;
  if (measure === 'leaderless') {
    if (after === 0) return t`the swarm would keep its leader.`;
    if (before === 0) return t`the swarm would have no leader for about ${shift}.`;
    return isLess
      ? t`a leader would be elected about ${shift} sooner.`
      : t`a leader would be elected about ${shift} later.`;
  }
  const [was, is] = [roughly(before), roughly(after)];
  if (isUsual(changed.runs, isCutOff)) return t`${services} would not be done after ${is}, instead of taking ${was}.`;
  if (isUsual(unchanged.runs, isCutOff)) return t`${services} would be done after ${is}, instead of over ${was}.`;
  if (after === 0) return t`${services} would lack no task.`;
  if (isUpdate(unchanged) && isUpdate(changed))
    return isLess
      ? t`the update of ${services} would end about ${shift} sooner.`
      : t`the update of ${services} would end about ${shift} later.`;
  if (before === 0) return t`${services} would lack tasks for about ${shift}.`;
  return isLess
    ? t`the tasks of ${services} would be back about ${shift} sooner.`
    : t`the tasks of ${services} would be back about ${shift} later.`;
}

function causeText(variant: Variant): string {
  const [nodes, services] = [shortList(nodesIn(variant.runs, ({ failedNodes }) => failedNodes)), disturbedIn(variant)];
  if (nodes) return t`the loss of ${nodes}`;
  if (!services) return t`the action`;
  return isUpdate(variant) ? t`the update of ${services}` : t`the gap in ${services}`;
}

/** A service without any task is down, even if no client calls it. */
function outages(unchanged: Variant, changed: Variant): Contrast[] {
  const runs = [...unchanged.runs, ...changed.runs];
  const lasting = new Set(runs.flatMap((run) => (isCutOff(run) ? [] : run.short.map(({ service }) => service))));
  return [...new Set(runs.flatMap((run) => Object.keys(run.outages)))].flatMap((service): Contrast | [] => {
    const happens = (run: Run): boolean => Object.hasOwn(run.outages, service);
    const isWorse = isMoreFrequent(unchanged, changed, happens);
    if (lasting.has(service) || !(isWorse || isMoreFrequent(changed, unchanged, happens))) return [];
    const stopped = (isWorse ? changed : unchanged).runs.filter(happens);
    const time = roughly(medianOf(stopped, (run) => run.outages[service]!));
    return {
      harm: 'requests',
      is: isWorse ? 'worse' : 'better',
      claim: isWorse
        ? t`${service} would have no task at all for about ${time}.`
        : t`${service} would keep running, instead of having no task for ${time}.`,
      reason: '',
      service,
      row: { title: t`Time without any task of ${service}`, cells: isWorse ? [t`none`, time] : [time, t`none`] },
      size: 1,
      happens,
    };
  });
}

/** The length of an update does not show whether tasks were missing meanwhile. */
function dips(unchanged: Variant, changed: Variant): Contrast[] {
  const happens = ({ wasShort }: Run): boolean => wasShort;
  const isWorse = isMoreFrequent(unchanged, changed, happens);
  if (!isUpdate(unchanged) || !isUpdate(changed) || !(isWorse || isMoreFrequent(changed, unchanged, happens)))
    return [];
  const services = disturbedIn(changed);
  const cells = [t`some are missing`, t`all run`] as const;
  return [
    {
      harm: 'time',
      is: isWorse ? 'worse' : 'better',
      claim: isWorse
        ? t`${services} would lack tasks during the update.`
        : t`${services} would have all its tasks throughout the update.`,
      reason: lesserReason({ measure: 'recovered', isLess: !isWorse }, unchanged.runs, changed.runs),
      row: { title: t`Tasks during the update`, cells: isWorse ? [cells[1], cells[0]] : cells },
      size: 1,
      happens,
    },
  ];
}

/** A dip is much deeper if it takes twice the tasks, and this share of all of them more. */
const DEEPER_BY = 0.3;

/** The fewest running tasks, which neither a time nor the end of a run shows. */
function depths(unchanged: Variant, changed: Variant): Contrast[] {
  const services = new Set([...unchanged.runs, ...changed.runs].flatMap((run) => run.dips.map((dip) => dip.service)));
  return [...services].flatMap((service): Contrast | [] => {
    const dipIn = (run: Run) => run.dips.find((one) => one.service === service);
    const depthOf = (run: Run): number => {
      const dip = dipIn(run);
      return dip ? 1 - dip.running / dip.desired : 0;
    };
    const [before, after] = [unchanged.runs.map(depthOf), changed.runs.map(depthOf)];
    const [usual, other] = [unchanged.runs[medianIndex(before)]!, changed.runs[medianIndex(after)]!];
    const shift = depthOf(other) - depthOf(usual);
    if (Math.abs(shift) < DEEPER_BY || !isClearlyApart(before, after)) return [];
    const [isWorse, deeper] = [shift > 0, shift > 0 ? other : usual];
    // A service that stays at its lowest point has a grave harm, which says so.
    if (deeper.short.some((one) => one.service === service && one.running <= dipIn(deeper)!.running)) return [];
    const cell = (run: Run): string => {
      const dip = dipIn(run);
      if (!dip) return t`all`;
      const { running, desired } = dip;
      return t`${running} of ${desired}`;
    };
    const [was, is] = [cell(usual), cell(other)];
    const fall = dipIn(usual)
      ? t`${service} would fall to ${is} tasks for a while, instead of ${was}.`
      : t`${service} would fall to ${is} tasks for a while.`;
    return {
      harm: 'time',
      is: isWorse ? 'worse' : 'better',
      claim: isWorse ? fall : t`${service} would not fall to ${was} tasks.`,
      reason: '',
      service,
      row: { title: t`Fewest running tasks of ${service}`, cells: [was, is] },
      size: Math.abs(shift),
      isCostly: isWorse,
    };
  });
}
