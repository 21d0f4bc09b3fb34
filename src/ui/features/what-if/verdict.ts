/** Chooses what an answer leads with: a grave harm, else a fault that has missed, else the weightiest difference. */
import { t } from '@lingui/core/macro';
import { type Difference, differencesOf, isMoreFrequent, isTime } from '../../../diagnosis/what-if/differences.ts';
import type { Answer, Measure, Run, Variant } from '../../../protocol/what-if.ts';
import { chartedMeasures, differenceText, endingText, luckText, neverText } from './answer-words.ts';

/** The gravest first. */
const BY_WEIGHT: readonly Measure[] = [
  'falseAlarms',
  'lostData',
  'leaderless',
  'recovered',
  'failedRequests',
  'noticed',
];

export interface Verdict {
  headline: string;
  /** What else has changed, and why some runs never recovered. */
  rest: string[];
  differences: Difference[];
  /** The services of which the headline says that the fault has missed them. */
  missed: string[];
  /** The outcome has another cause than what the setting is for, so the setting's description would mislead. */
  isSideEffect: boolean;
}

export function verdictOf(answer: Answer): Verdict {
  const [unchanged, changed] = answer.variants as [Variant, Variant?];
  if (!changed) {
    const headline = luckText(answer);
    const rest = endingText(unchanged, false).filter((text) => text !== headline);
    return { headline, rest, differences: [], missed: [], isSideEffect: false };
  }
  const differences = weighed(answer, unchanged, changed);
  const [main] = differences;
  const sentence = (difference: Difference | undefined): string[] =>
    difference ? [differenceText(difference, unchanged, changed)] : [];
  const isRefused = isMoreFrequent(unchanged, changed, ({ error }) => error !== undefined);
  const isSideEffect = isRefused || changed.broken.length > 0;
  const verdict = ([headline, ...rest]: string[], more?: Partial<Verdict>): Verdict => ({
    headline: headline!,
    rest: [...new Set([...rest, ...endingText(changed, main !== undefined), ...causes(changed)])].filter(
      (text) => text !== headline,
    ),
    differences,
    missed: [],
    isSideEffect,
    ...more,
  });

  const harm = graveHarm(unchanged, changed, differences, isRefused);
  // What ends badly may well end sooner, which is no gain.
  if (harm) return verdict([harm, ...sentence(differences.find(({ measure }) => !isTime(measure)))]);
  const contrary = differences.find(({ isLess, measure }) => isLess !== main?.isLess && measure !== 'noticed');
  const changes = [...sentence(main), ...sentence(contrary)];
  const isSpared = (isHit: (run: Run) => boolean): boolean =>
    changed.timing === 'before' && isUsual(unchanged, isHit) && !isUsual(changed, isHit);
  const hit = new Set(unchanged.runs.flatMap((run) => run.hit));
  const missed = [...hit].filter((service) => isSpared((run) => run.hit.includes(service)));
  if (missed.length > 0) {
    const services = missed.join(', ');
    const headline = t`The fault would miss ${services}: the change leaves no task in its way.`;
    return verdict([headline, ...changes], { missed, isSideEffect: true });
  }
  if (isSpared(({ hitsLeader }) => hitsLeader))
    return verdict([t`The fault would miss the leader: the change has moved it.`, ...changes], { isSideEffect: true });
  if (main) return verdict(changes);
  const isHopeless = [unchanged, changed].every(({ runs }) => runs.every(({ figures }) => figures.recovered === null));
  return verdict([isHopeless ? t`No clear difference: the swarm recovers in neither case.` : t`No clear difference.`]);
}

const isUsual = ({ runs }: Variant, happens: (run: Run) => boolean): boolean =>
  2 * runs.filter(happens).length > runs.length;

/** Lists the differences, the weightiest first. */
function weighed(answer: Answer, unchanged: Variant, changed: Variant): Difference[] {
  const { charted } = chartedMeasures(answer);
  const isAbsolute = ({ measure, before, after }: Difference): number =>
    Number(!Number.isFinite(before + after) && (measure === 'leaderless' || measure === 'recovered'));
  // A quicker update is no gain in itself, but one that drops no request is.
  const isUpdate = changed.runs.some(({ update }) => update);
  // Beside a real failure, a false alarm is the price, and not the answer.
  const hasFailure = changed.runs.some(({ failedNodes }) => failedNodes.length > 0);
  const weight = ({ measure }: Difference): number => {
    if (isUpdate && measure === 'failedRequests') return BY_WEIGHT.indexOf('recovered') - 0.5;
    return hasFailure && measure === 'falseAlarms' ? BY_WEIGHT.indexOf('recovered') + 0.5 : BY_WEIGHT.indexOf(measure);
  };
  return differencesOf(unchanged, changed)
    .filter(({ measure }) => charted.includes(measure))
    .sort((a, b) => isAbsolute(b) - isAbsolute(a) || weight(a) - weight(b));
}

/** Words the gravest way in which the change is worse. No gain makes up for one of these. */
function graveHarm(unchanged: Variant, changed: Variant, differences: Difference[], isRefused: boolean): string | null {
  const isMore = (happens: (run: Run) => boolean): boolean => isMoreFrequent(unchanged, changed, happens);
  const endless = (measure: Measure): string | null => {
    const isEndless = ({ figures }: Run): boolean => figures[measure] === null;
    if (!isMore(isEndless)) return null;
    const [count, total] = [changed.runs.filter(isEndless).length, changed.runs.length];
    if (count === total) return neverText(measure);
    return measure === 'failedRequests'
      ? t`Requests would keep failing in ${count} of ${total} runs.`
      : t`The swarm would not recover in ${count} of ${total} runs.`;
  };
  const loss = differences.find(({ measure, isLess }) => measure === 'lostData' && !isLess);
  const hasUpdateFailed = isMore(({ update }) => update !== undefined && /paused|rollback/.test(update));
  const services = changed.broken.join(', ');
  const harms = [
    endless('leaderless'),
    loss && differenceText(loss, unchanged, changed),
    isMore(({ update }) => update === 'paused') && t`The update would fail and be paused.`,
    endless('recovered'),
    services && t`The change itself would leave ${services} short of tasks.`,
    isRefused && t`The action would fail.`,
    hasUpdateFailed && t`The update would fail and be rolled back.`,
    endless('failedRequests'),
    // A loss in the first place says more, such as the number of failed requests.
    differences[0]?.isLess !== false && isMore(({ wasShort }) => wasShort) && t`Tasks would be missing for a while.`,
  ];
  return harms.find(Boolean) || null;
}

/** Explains the figures that would otherwise surprise. Each sentence holds for every run that it speaks of. */
function causes({ runs }: Variant): string[] {
  const nodes = [...new Set(runs.flatMap(({ failedNodes }) => failedNodes))].join(', ');
  const failing = runs.filter(({ figures }) => figures.failedRequests !== 0 && 'failedRequests' in figures);
  const isCalledInVain = ({ hit, figures, failedNodes, requestsLostAt }: Run): boolean =>
    hit.length === 0 &&
    figures.failedRequests !== null &&
    typeof figures.noticed === 'number' &&
    requestsLostAt.length > 0 &&
    requestsLostAt.every((host) => failedNodes.includes(host));
  const count = runs.filter(({ figures, failedNodes }) => failedNodes.length > 0 && !('noticed' in figures)).length;
  const total = runs.length;
  const isElection = runs.some(({ figures }) => !('recovered' in figures));
  return [
    ...(failing.length > 0 && failing.every(isCalledInVain)
      ? [t`Requests still fail, because the clients call ${nodes} directly until it is marked Down.`]
      : []),
    ...(count > 0 && !isElection ? [t`In ${count} of ${total} runs, ${nodes} is back before it is marked Down.`] : []),
  ];
}
