/**
 * Judges a change by the gravest difference that it makes (`protocol/outcome.ts` has the ranks). The headline has the
 * verdict, and the second line its reason and its catch.
 */
import { t } from '@lingui/core/macro';
import { interruptionText } from '../../../diagnosis/what-if/caveats.ts';
import { dataHarmText } from '../../../diagnosis/what-if/data-words.ts';
import { type Difference, differencesOf, isMoreFrequent, withdrawnIn } from '../../../diagnosis/what-if/differences.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { HARMS, isGrave } from '../../../protocol/outcome.ts';
import type { Answer, Run, Variant } from '../../../protocol/what-if.ts';
import { chartedMeasures, luckText, nodesIn, roughly } from './answer-words.ts';
import { type Contrast, isUsual, medianOf } from './contrast.ts';
import { graveContrasts } from './grave-contrasts.ts';
import { isCutOff, lesserContrasts } from './lesser-contrasts.ts';
import { calledInVain, lossReason } from './reasons.ts';
import { risksOf } from './risks.ts';

export interface Verdict {
  /** `open`: the runs do not settle it. `luck`: the question has no change. */
  is: 'better' | 'worse' | 'trade-off' | 'same' | 'open' | 'luck';
  headline: string;
  /** The sentences of the second line. */
  rest: string[];
  /** Everything that differs, and the grave harms that do not. The one of the headline comes first. */
  contrasts: Contrast[];
  differences: Difference[];
  /** The change, or making it, would add a grave harm. */
  isHarmful: boolean;
  /** The services of which the headline says that the fault has missed them. */
  missed: string[];
  /** The services whose fate it tells, so that no caveat has to. */
  told: string[];
}

/** What is known of a setting apart from the runs. */
export interface Background {
  /** What it does. That stands in for a reason which the runs do not show. */
  about?: string | undefined;
  /** A price that this action does not reveal. It continues a sentence. */
  catch?: string | undefined;
}

type Judgement = Pick<Verdict, 'is' | 'headline' | 'rest'> & Partial<Verdict>;

export function verdictOf(answer: Answer, background: Background = {}): Verdict {
  const [unchanged, changed] = answer.variants as [Variant, Variant?];
  const none = { differences: [], isHarmful: false, missed: [], told: [] };
  if (!changed) return { ...none, ...luck(answer, unchanged, background) };
  const { charted } = chartedMeasures(answer);
  const differences = differencesOf(unchanged, changed).filter(({ measure }) => charted.includes(measure));
  const contrasts = [...graveContrasts(unchanged, changed), ...lesserContrasts(unchanged, changed, differences)];
  const isHarmful =
    changed.losses.length > 0 || contrasts.some(({ is, harm, size }) => is === 'worse' && isGrave(harm) && size > 0);
  const weighed = weigh(contrasts, unchanged, changed, background);
  const judgement =
    selfInflicted(unchanged, changed) ??
    (weighed.is === 'worse' ? null : (unfinished(unchanged, changed) ?? evaded(unchanged, changed, weighed))) ??
    weighed;
  return {
    ...none,
    contrasts,
    differences,
    isHarmful,
    ...judgement,
    rest: [...new Set(judgement.rest.filter(Boolean))],
  };
}

const better = (claim: string): string => t`Better: ${claim}`;
const worse = (claim: string): string => t`Worse: ${claim}`;
const same = (claim: string): string => t`The same either way: ${claim}`;

function luck(answer: Answer, variant: Variant, { about = '' }: Background): Judgement & Pick<Verdict, 'contrasts'> {
  const contrasts = graveContrasts(variant, variant);
  const [gravest] = contrasts;
  const claim = gravest?.claim ?? '';
  const rest = gravest ? [t`The gravest harm: ${claim}`, gravest.reason] : [about];
  return { is: 'luck', headline: luckText(answer), rest: rest.filter(Boolean), contrasts };
}

/** The change has done harm before the action could. No other figure means much then. */
function selfInflicted(unchanged: Variant, changed: Variant): Judgement | null {
  const harmful = (claim: string, reason: string, told: string[] = []): Judgement => ({
    is: 'worse',
    headline: worse(claim),
    rest: [reason],
    isHarmful: true,
    told,
  });
  const [shutDown, unpublished] = [withdrawnIn(changed, 'shutDown'), withdrawnIn(changed, 'unpublished')];
  const services = shortList([shutDown, unpublished, changed.broken].find(({ length }) => length > 0) ?? []);
  if (shutDown.length > 0)
    return harmful(
      t`the change would shut down ${services}.`,
      t`A service that is removed, or has no tasks, serves nobody.`,
      shutDown,
    );
  if (unpublished.length > 0)
    return harmful(
      t`the change would leave ${services} without a published port.`,
      t`Clients cannot call a service without one.`,
      unpublished,
    );
  if (services) {
    const reason = graveContrasts(changed, changed).find(({ service }) =>
      changed.broken.includes(service ?? ''),
    )?.reason;
    return harmful(t`the change itself would leave ${services} short of tasks.`, reason ?? '');
  }
  if (!isMoreFrequent(unchanged, changed, ({ error }) => error !== undefined)) return null;
  return harmful(t`the action would fail.`, changed.runs.find(({ error }) => error)!.error!);
}

function unfinished(unchanged: Variant, { interrupted, runs }: Variant): Judgement | null {
  if (interrupted !== undefined)
    return {
      is: 'open',
      headline: t`No answer: the change did not run to its end.`,
      rest: [interruptionText(interrupted)],
    };
  if (!isUsual(runs, isCutOff) || isUsual(unchanged.runs, ({ ending }) => ending === 'rest')) return null;
  const time = roughly(medianOf(runs, ({ seconds }) => seconds));
  return {
    is: 'open',
    headline: t`No answer: the swarm was still at work after ${time}.`,
    rest: [t`The runs were cut off there, so it may recover later.`],
  };
}

/** A change can look good only because it has moved the tasks, or the leader, out of the fault's way. */
function evaded(unchanged: Variant, changed: Variant, { contrasts = [] }: Judgement): Judgement | null {
  if (changed.timing !== 'before' || contrasts.some(({ is, harm }) => is === 'worse' && isGrave(harm))) return null;
  const isSpared = (isHit: (run: Run) => boolean): boolean =>
    isUsual(unchanged.runs, isHit) && !isUsual(changed.runs, isHit);
  const hit = new Set(unchanged.runs.flatMap((run) => run.hit));
  const missed = [...hit].filter((service) => isSpared((run) => run.hit.includes(service)));
  // The fault would have done the same harm, but the change does it for certain.
  const loss = changed.losses.find(({ service }) => missed.includes(service));
  if (loss) {
    const reason = lossReason(loss);
    const rest = [t`Making the change replaces the task that has the data. ${reason}`];
    return { is: 'worse', headline: worse(dataHarmText(loss)), rest, told: [loss.service] };
  }
  const advice = t`That helps only if you know which node will fail, as before maintenance.`;
  if (missed.length > 0) {
    const services = shortList(missed);
    const headline = t`No fair test: the change moves ${services} out of this fault's way.`;
    return { is: 'open', headline, rest: [advice, calledInVain(changed.runs)], missed, told: missed };
  }
  if (!isSpared(({ hitsLeader }) => hitsLeader)) return null;
  return {
    is: 'open',
    headline: t`No fair test: the change moves the leader out of this fault's way.`,
    rest: [advice],
  };
}

function weigh(all: readonly Contrast[], unchanged: Variant, changed: Variant, background: Background): Judgement {
  // Of two equally grave differences, the harm comes first. One without a size comes after the others of its rank.
  const order = ({ harm, size, is }: Contrast): number =>
    4 * HARMS.indexOf(harm) + (isGrave(harm) ? 2 * Number(size === 0) + Number(harm === 'data' && is === 'better') : 0);
  const differing = all.filter(({ is }) => is !== 'even').sort((a, b) => order(a) - order(b));
  const shared = all.filter(({ is }) => is === 'even');
  const [main, ...others] = differing;
  const risks = risksOf(unchanged, changed);
  if (!main) return noDifference(shared, [...unchanged.runs, ...changed.runs], catches(...risks, background.catch));
  const contrasts = [...differing, ...shared];
  const opposite = others.filter(({ is }) => is !== main.is);
  const rival = opposite.find((other) => isRival(other, main));
  const [{ claim }, contrary] = [main, (rival ?? opposite[0])?.claim];
  const reason = [main, ...others].find((one) => one.is === main.is && one.reason)?.reason ?? background.about ?? '';
  const remaining = shared[0]?.claim;
  const either = remaining ? t`Either way, ${remaining}` : '';
  const moved = changed.losses.filter(({ isMoved }) => isMoved).map(({ service }) => service);
  const told = changed.losses.map(({ service }) => service);
  if (rival) {
    const [gain, price] = main.is === 'better' ? [main, rival] : [rival, main];
    const first = gain.claim;
    const prices = catches(price.claim, main.is === 'better' ? opposite[0]?.claim : undefined, ...risks);
    const rest = prices.toSpliced(1, 0, price.reason).concat(price.reason ? '' : reason, either);
    return { is: 'trade-off', headline: t`A trade-off: ${first}`, rest, contrasts };
  }
  if (main.is === 'worse') {
    const rest = [reason, contrary ? t`That outweighs the gain: ${contrary}` : '', either];
    return {
      is: 'worse',
      headline: worse(claim),
      rest,
      contrasts,
      told,
      ...(isGrave(main.harm) && { isHarmful: true }),
    };
  }
  const services = shortList(moved);
  const emptiness = services && t`the new storage of ${services} starts empty, so copy the data first.`;
  const prices = catches(emptiness, contrary ?? background.catch, ...risks);
  const also =
    !isGrave(main.harm) && others.find(({ is, measure }) => is === 'better' && measure === 'recovered')?.claim;
  const rest = [reason, also ? t`Also, ${also}` : '', ...prices, either];
  return { is: 'better', headline: better(claim), rest, contrasts, told: moved };
}

/** Makes a sentence of each price that there is. */
const catches = (...prices: (string | undefined)[]): string[] =>
  [...new Set(prices.flatMap((price) => price || []))].map((price, index) =>
    index === 0 ? t`The catch: ${price}` : t`Also, ${price}`,
  );

/** Says whether a difference in the other direction weighs enough to make a trade-off. */
function isRival(other: Contrast, main: Contrast): boolean {
  if (other.size === 0) return false;
  if (other.isCostly) return true;
  if (!isGrave(main.harm)) return other.size > main.size;
  if (!isGrave(other.harm)) return false;
  // It is no gain that a database runs, or answers, with the wrong data.
  const isHollow = main.harm === 'data' && main.is === 'worse' && other.harm === 'never';
  return !isHollow || other.measure === 'leaderless' || (other.service ?? main.service) !== main.service;
}

function noDifference(shared: Contrast[], runs: readonly Run[], prices: readonly string[]): Judgement {
  const [gravest] = shared;
  const rest = gravest
    ? [t`The change does not prevent that.`, gravest.reason]
    : [t`For this action, the change makes no difference that luck could not explain.`];
  const headline = same(gravest?.claim ?? recoveryText(runs));
  return { is: 'same', headline, rest: [...rest, ...prices], contrasts: shared };
}

/** Says how runs without a grave harm end. It continues a sentence. */
export function recoveryText(runs: readonly Run[]): string {
  const seconds = medianOf(runs, ({ figures }) => figures.recovered ?? figures.leaderless ?? 0);
  const [time, services] = [roughly(seconds), shortList(nodesIn(runs, ({ disturbed }) => disturbed))];
  if (seconds === 0) return t`no task would be missing.`;
  if (!services) return t`a leader would be elected after about ${time}.`;
  return isUsual(runs, ({ update }) => update !== undefined)
    ? t`the update of ${services} would end after about ${time}.`
    : t`all tasks of ${services} would run after about ${time}.`;
}

/** Headlines that the same question could have had, and has not. They are the wrong answers of a kept lesson. */
export function otherOutcomesOf(answer: Answer): string[] {
  const [unchanged, changed] = answer.variants as [Variant, Variant?];
  if (!changed) return [];
  const { is, headline, contrasts } = verdictOf(answer);
  const headlineOf = (usual: Run[], runs: Run[]): string =>
    verdictOf({
      ...answer,
      variants: [
        { ...unchanged, runs: usual },
        { ...unchanged, timing: 'instead', runs },
      ],
    }).headline;
  const seconds = medianOf(unchanged.runs, ({ figures }) => figures.recovered ?? 0);
  const shift = roughly(seconds / 2);
  const shifted =
    seconds > 0
      ? [t`the swarm would recover about ${shift} sooner.`, t`the swarm would recover about ${shift} later.`]
      : [t`the swarm would recover sooner.`, t`the swarm would recover later.`];
  const others =
    is === 'same'
      ? [better(shifted[0]!), worse(shifted[1]!)]
      : [headlineOf(changed.runs, unchanged.runs), headlineOf(unchanged.runs, unchanged.runs)];
  // A harm that comes either way is true, although the headline is about something else.
  const truths = [headline, ...contrasts.flatMap((one) => (one.is === 'even' ? same(one.claim) : []))];
  return [...new Set(others)].filter((other) => !truths.includes(other));
}
