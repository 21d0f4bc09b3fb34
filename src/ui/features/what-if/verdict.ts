/**
 * Chooses what an answer leads with: a service that is taken away, else a grave harm, else a fault that has missed, else
 * the weightiest difference.
 */
import { plural, t } from '@lingui/core/macro';
import {
  type Difference,
  differencesOf,
  isMoreFrequent,
  isTime,
  withdrawnIn,
} from '../../../diagnosis/what-if/differences.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { isPaused, type Measure } from '../../../protocol/outcome.ts';
import type { Answer, Run, Variant } from '../../../protocol/what-if.ts';
import {
  chartedMeasures,
  differenceText,
  endingText,
  isOnlyPaused,
  luckText,
  neverText,
  nodesIn,
} from './answer-words.ts';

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
  /** The services of which it says that the change has shut them down, or taken their ports. */
  withdrawn: string[];
  /** The outcome has another cause than what the setting is for, so the setting's description would mislead. */
  isSideEffect: boolean;
}

export function verdictOf(answer: Answer): Verdict {
  const [unchanged, changed] = answer.variants as [Variant, Variant?];
  if (!changed) {
    const headline = luckText(answer);
    const rest = endingText(unchanged, false).filter((text) => text !== headline);
    return { headline, rest, differences: [], missed: [], withdrawn: [], isSideEffect: false };
  }
  const differences = weighed(answer, unchanged, changed);
  const withdrawal = withdrawalOf(changed);
  // No other figure means much then.
  if (withdrawal) return { ...withdrawal, differences, missed: [], isSideEffect: true };
  const [main] = differences;
  const sentence = (difference: Difference | undefined): string[] =>
    difference ? [differenceText(difference, unchanged, changed)] : [];
  const counts = differences.filter(({ measure }) => !isTime(measure)).flatMap(sentence);
  const isRefused = isMoreFrequent(unchanged, changed, ({ error }) => error !== undefined);
  const isSideEffect = isRefused || changed.broken.length > 0;
  const verdict = ([headline, ...rest]: string[], more?: Partial<Verdict>): Verdict => ({
    headline: headline!,
    rest: [...new Set([...rest, ...endingText(changed, main !== undefined), ...causes(unchanged, changed)])].filter(
      (text) => text !== headline,
    ),
    differences,
    missed: [],
    withdrawn: [],
    isSideEffect,
    ...more,
  });

  const harm = graveHarm(unchanged, changed, differences, isRefused);
  // What ends badly may well end sooner, which is no gain.
  if (harm) return verdict([harm, ...counts]);
  const contrary = differences.find(({ isLess, measure }) => isLess !== main?.isLess && measure !== 'noticed');
  const changes = [...keptTasks(unchanged, changed), ...sentence(main), ...sentence(contrary), ...counts];
  const isSpared = (isHit: (run: Run) => boolean): boolean =>
    changed.timing === 'before' && isUsual(unchanged, isHit) && !isUsual(changed, isHit);
  const hit = new Set(unchanged.runs.flatMap((run) => run.hit));
  const missed = [...hit].filter((service) => isSpared((run) => run.hit.includes(service)));
  if (missed.length > 0) {
    const services = missed.join(', ');
    const lead = isUsual(changed, hasFailedRequests)
      ? [
          t`The fault would miss ${services}, but requests would fail all the same.`,
          t`The change leaves no task in its way.`,
        ]
      : [t`The fault would miss ${services}: the change leaves no task in its way.`];
    return verdict([...lead, ...changes], { missed, isSideEffect: true });
  }
  if (isSpared(({ hitsLeader }) => hitsLeader))
    return verdict([t`The fault would miss the leader: the change has moved it.`, ...changes], { isSideEffect: true });
  if (changes.length > 0) return verdict(changes);
  const isHopeless = [unchanged, changed].every(({ runs }) => runs.every(isStuck));
  return verdict([isHopeless ? t`No clear difference: the swarm recovers in neither case.` : t`No clear difference.`]);
}

/** Headlines that the same question could have had, and has not. They are the wrong answers of a kept lesson. */
export function otherOutcomesOf(answer: Answer): string[] {
  const [unchanged, changed] = answer.variants as [Variant, Variant?];
  if (!changed) return [];
  const { headline, rest } = verdictOf(answer);
  const exchanged = [
    { ...unchanged, runs: changed.runs },
    { ...changed, runs: unchanged.runs, broken: [] },
  ];
  const isEven = [t`No clear difference.`, t`No clear difference: the swarm recovers in neither case.`].includes(
    headline,
  );
  const others = isEven
    ? [t`The swarm would recover clearly sooner.`, t`The swarm would recover clearly later.`]
    : [verdictOf({ ...answer, variants: exchanged }).headline, t`No clear difference.`];
  return [...new Set(others)].filter((other) => other !== headline && !rest.includes(other));
}

const isUsual = ({ runs }: Variant, happens: (run: Run) => boolean): boolean =>
  2 * runs.filter(happens).length > runs.length;

const isStuck = (run: Run): boolean => run.figures.recovered === null && !isOnlyPaused(run);

const hasFailedRequests = ({ figures }: Run): boolean => 'failedRequests' in figures && figures.failedRequests !== 0;

function withdrawalOf(changed: Variant): Pick<Verdict, 'headline' | 'rest' | 'withdrawn'> | null {
  const shutDown = withdrawnIn(changed, 'shutDown');
  const withdrawn = shutDown.length > 0 ? shutDown : withdrawnIn(changed, 'unpublished');
  if (withdrawn.length === 0) return null;
  const services = shortList(withdrawn);
  const [headline, reason] =
    shutDown.length > 0
      ? [t`The change would shut down ${services}.`, t`A service that is removed, or has no tasks, serves nobody.`]
      : [
          t`The change would leave ${services} without a published port.`,
          t`Clients cannot call a service without one.`,
        ];
  return { headline, rest: [reason], withdrawn };
}

/** A paused update never ends, with or without its tasks, so no measure shows this gain. */
function keptTasks(unchanged: Variant, changed: Variant): string[] {
  if (!isMoreFrequent(changed, unchanged, isStuck) || !changed.runs.every(isOnlyPaused)) return [];
  return [changed.runs.some(({ wasShort }) => wasShort) ? t`All tasks would run again.` : t`No task would be missing.`];
}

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
      ? t`Requests would fail without end in ${count} of ${total} runs.`
      : t`The swarm would not recover in ${count} of ${total} runs.`;
  };
  const loss = differences.find(({ measure, isLess }) => measure === 'lostData' && !isLess);
  const hasUpdateFailed = isMore(({ update }) => update !== undefined && /paused|rollback/.test(update));
  const services = changed.broken.join(', ');
  const harms = [
    endless('leaderless'),
    loss && differenceText(loss, unchanged, changed),
    isMore(({ update }) => isPaused(update)) && t`The update would fail and be paused.`,
    endless('recovered'),
    isMore(isStuck) && isMore(({ short }) => short.length > 0) && t`Tasks would stay missing.`,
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
function causes(unchanged: Variant, { runs }: Variant): string[] {
  const nodes = nodesIn(runs, ({ failedNodes }) => failedNodes).join(', ');
  const failing = runs.filter(hasFailedRequests);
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
    ...otherNodesDown(unchanged.runs, runs),
    ...(failing.length > 0 && failing.every(isCalledInVain) ? [calledInVain(failing)] : []),
    ...(count > 0 && !isElection ? [t`In ${count} of ${total} runs, ${nodes} is back before it is marked Down.`] : []),
  ];
}

function calledInVain(runs: readonly Run[]): string {
  const called = nodesIn(runs, ({ requestsLostAt }) => requestsLostAt);
  const [count, nodes] = [called.length, shortList(called)];
  return plural(count, {
    one: `The clients keep calling ${nodes} until it is marked Down, and those requests fail.`,
    other: `The clients keep calling ${nodes} until they are marked Down, and those requests fail.`,
  });
}

/** Names the nodes that are marked Down in every run, unless they are the same as without the change. */
function otherNodesDown(usual: readonly Run[], runs: readonly Run[]): string[] {
  const [before, down] = [usual, runs].map((own) => nodesIn(own, ({ markedDown }) => markedDown)) as [
    string[],
    string[],
  ];
  const count = down.length;
  if (count === 0 || down.join() === before.join() || runs.some(({ markedDown }) => markedDown.length < count))
    return [];
  const nodes = shortList(down);
  return [plural(count, { one: `${nodes} would be marked Down.`, other: `${nodes} would be marked Down.` })];
}
