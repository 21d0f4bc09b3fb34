/** Compares the grave harms: those to data, and never recovering. Each is stated even if only one run has it. */
import { t } from '@lingui/core/macro';
import { amountText, dataHarmText } from '../../../diagnosis/what-if/data-words.ts';
import { graveShift, isClearlyApart } from '../../../diagnosis/what-if/differences.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { medianIndex } from '../../../lib/statistics.ts';
import { type DataLoss, isPaused } from '../../../protocol/outcome.ts';
import type { Run, Variant } from '../../../protocol/what-if.ts';
import { nodesIn, roughly } from './answer-words.ts';
import type { Contrast } from './contrast.ts';
import { endlessRequestsReason, leaderlessReason, lossReason, shortageReason, splitReason } from './reasons.ts';

type Sides = readonly [usual: readonly Run[], changed: readonly Run[]];

/** One grave harm. `Found` is what a run that has it shows of it. */
interface GraveHarm<Found> extends Pick<Contrast, 'harm' | 'service' | 'measure'> {
  find(run: Run): Found | undefined;
  /** How bad it is. It tells two sides apart that both have the harm, if it differs by a factor of two. */
  extent?(found: Found): number;
  claim(found: Found): string;
  /** The claim that a change has removed it, so that a run ends like `cured`. */
  cure(found: Found, cured: Run): string;
  reason(found: Found): string;
  /** By default, the reason of a cure is that of the harm. */
  cureReason?(cured: Run): string;
  title: string;
  cell(found: Found | undefined): string;
  /** It never makes a trade-off. */
  isMinor?: true;
}

/** The gravest first. */
export function graveContrasts(unchanged: Variant, changed: Variant): Contrast[] {
  // Data that the change itself has lost is no longer there for the action to lose.
  const own = changed.losses.filter(({ isMoved }) => !isMoved);
  const sides: Sides = [unchanged.runs, changed.runs.map((run) => ({ ...run, data: [...own, ...run.data] }))];
  const runs = sides.flat();
  const stores = [...new Set(runs.flatMap(({ data }) => data.map(({ service }) => service)))];
  const lacking = [...new Set(runs.flatMap(({ short }) => short.map(({ service }) => service)))];
  const splits = stores.flatMap((service) => contrast(split(service), sides));
  // Each of several separate replicas has less to lose, which is no gain.
  const losses = stores
    .flatMap((service) => contrast(loss(service, own), sides))
    .filter(
      ({ is, service }) => is !== 'better' || !splits.some((one) => one.is === 'worse' && one.service === service),
    );
  return [
    ...splits,
    ...losses,
    ...contrast(leaderless(), sides),
    ...lacking.flatMap((service) => contrast(shortage(service), sides)),
    ...contrast(endlessRequests(), sides),
    ...contrast(failedUpdate(), sides),
  ];
}

function contrast<Found>(grave: GraveHarm<Found>, sides: Sides): Contrast[] {
  const { find, extent = () => 1 } = grave;
  const [usual, changed] = sides.map((runs) => {
    const all = runs.flatMap((run) => find(run) ?? []) as Found[];
    const extents = all.map(extent);
    return { count: all.length, total: runs.length, extents, typical: all[medianIndex(extents)] };
  }) as [Side<Found>, Side<Found>];
  if (usual.count + changed.count === 0) return [];
  const shift = graveShift(usual, changed);
  const isByExtent = shift === 0 && isClearlyApart(usual.extents, changed.extents);
  const direction = isByExtent ? extent(changed.typical!) - extent(usual.typical!) : shift;
  const is = direction === 0 ? 'even' : direction > 0 ? 'worse' : 'better';
  const found = (is === 'better' && !isByExtent ? usual.typical : (changed.typical ?? usual.typical))!;
  const cures = sides[1].filter((run) => find(run) === undefined);
  const cured = is === 'better' && !isByExtent ? cures[medianIndex(cures.map(recoveryOf))] : undefined;
  const [reason, was] = [grave.reason(found), grave.cell(usual.typical)];
  const claim = [
    cured ? grave.cure(found, cured) : grave.claim(found),
    isByExtent && !grave.isMinor && t`As it was: ${was}.`,
    frequencyText(usual, changed, sides[0] === sides[1]),
  ];
  const cell = ({ typical, count, total }: Side<Found>): string => {
    const text = grave.cell(typical);
    return count === 0 || count === total ? text : t`${text}, in ${count} of ${total} runs`;
  };
  return [
    {
      harm: grave.harm,
      is,
      claim: claim.filter(Boolean).join(' '),
      reason: cured ? grave.cureReason?.(cured) || (reason && t`Without the change: ${reason}`) : reason,
      ...(grave.service !== undefined && { service: grave.service }),
      ...(grave.measure && { measure: grave.measure }),
      row: { title: grave.title, cells: [cell(usual), cell(changed)] },
      size: grave.isMinor ? 0 : 1,
      happens: (run) => find(run) !== undefined,
    },
  ];
}

interface Side<Found> {
  count: number;
  total: number;
  extents: number[];
  typical: Found | undefined;
}

const recoveryOf = ({ figures }: Run): number => figures.recovered ?? Number.POSITIVE_INFINITY;

/** Empty unless luck has a say. */
function frequencyText(usual: Side<unknown>, changed: Side<unknown>, isOneSide: boolean): string {
  if ([usual, changed].every(({ count, total }) => count === 0 || count === total)) return '';
  const [before, count, total] = [usual.count, changed.count, changed.total];
  return isOneSide || before === count
    ? t`That goes wrong in ${count} of ${total} runs.`
    : t`That goes wrong in ${count} of ${total} runs, instead of ${before}.`;
}

function split(service: string): GraveHarm<{ sets: number }> {
  return {
    harm: 'data',
    service,
    find: ({ data }) => data.flatMap((one) => (one.is === 'split' && one.service === service ? one : []))[0],
    claim: ({ sets }) => dataHarmText({ is: 'split', service, sets }),
    cure: () => t`${service} would have one server, with one set of data.`,
    reason: ({ sets }) => splitReason(sets),
    title: t`The data of ${service}`,
    cell: (found) => {
      const sets = found?.sets;
      if (sets === undefined) return t`one set, one server`;
      return sets > 1 ? t`${sets} separate sets` : t`several servers on the same files`;
    },
  };
}

/** Data that is gone weighs more than any amount that still lies on a node. */
const GONE = 1e9;

function loss(service: string, ofChange: readonly DataLoss[]): GraveHarm<DataLoss> {
  return {
    harm: 'data',
    service,
    find: ({ data }) => {
      const own = data.flatMap((one) => (one.is !== 'split' && one.service === service ? one : []));
      const worst = own.find(({ is, amount }) => is === 'lost' && amount) ?? own.find(({ amount }) => amount) ?? own[0];
      if (!worst?.amount) return worst;
      const alike = own.filter(({ is, amount }) => is === worst.is && amount?.unit === worst.amount!.unit);
      const count = alike.reduce((sum, { amount }) => sum + amount!.count, 0);
      return { ...worst, amount: { ...worst.amount, count } };
    },
    extent: ({ is, amount }) => (amount?.count ?? 1) * (is === 'lost' ? GONE : 1),
    claim: dataHarmText,
    cure: (found) => {
      const [data, node] = [amountText(found), found.from];
      return found.is === 'lost'
        ? t`${service} would not lose ${data}.`
        : t`${service} would not leave ${data} behind on ${node}.`;
    },
    reason: (found) => {
      const reason = lossReason(found);
      return ofChange.some((one) => one.service === service && one.reason === found.reason)
        ? t`Making the change replaces the task that has the data. ${reason}`
        : reason;
    },
    title: t`Data that ${service} misses`,
    cell: (found) => {
      if (!found) return t`none`;
      const [data, node] = [amountText(found), found.from];
      return found.is === 'lost' ? t`${data} lost` : t`${data} left on ${node}`;
    },
  };
}

function leaderless(): GraveHarm<Run> {
  const failed = (run: Run): string => shortList(nodesIn([run], ({ failedNodes }) => failedNodes));
  return {
    harm: 'never',
    measure: 'leaderless',
    find: (run) => (run.figures.leaderless === null ? run : undefined),
    claim: (run) => {
      const nodes = failed(run);
      return nodes
        ? t`the swarm would never have a leader without ${nodes}.`
        : t`the swarm would be left without a leader.`;
    },
    cure: (_, cured) => {
      const [nodes, { recovered }] = [failed(cured), cured.figures];
      if (!nodes || !recovered) return t`the swarm would have a leader.`;
      const time = roughly(recovered);
      return t`the swarm would recover from the loss of ${nodes} in ${time} instead of never.`;
    },
    reason: leaderlessReason,
    cureReason: ({ managers: { reachable, total } }) =>
      reachable < total
        ? t`${reachable} of ${total} managers are still a majority, so they have a leader, which replaces lost tasks.`
        : '',
    title: t`A leader`,
    cell: (run) => (run ? t`never again` : t`yes`),
  };
}

function shortage(service: string): GraveHarm<{ run: Run; short: Run['short'][number] }> {
  return {
    harm: 'never',
    service,
    find: (run) => {
      const short = run.ending === 'cut-off' ? undefined : run.short.find((one) => one.service === service);
      return short && { run, short };
    },
    // Having no task at all is far worse than lacking some.
    extent: ({ short: { running, desired } }) => (running === 0 ? 10 : 1 - running / Math.max(desired, running + 1)),
    claim: ({ short: { running, desired } }) =>
      running === 0
        ? t`${service} would stay without any task.`
        : t`${service} would stay at ${running} of ${desired} tasks.`,
    cure: (_, { figures: { recovered }, disturbed, wasShort }) => {
      if (!wasShort || !disturbed.includes(service)) return t`${service} would keep all its tasks.`;
      const time = roughly(recovered ?? 0);
      return recovered
        ? t`${service} would have all its tasks again in ${time} instead of never.`
        : t`${service} would have all its tasks again.`;
    },
    reason: ({ run, short }) => shortageReason(run, short),
    cureReason: (run) => (stopOf(run) === 'rolled-back' ? updateWords('rolled-back', service).reason : ''),
    title: t`Tasks of ${service} in the end`,
    cell: (found) => {
      if (!found) return t`all`;
      const { running, desired } = found.short;
      return t`${running} of ${desired}`;
    },
  };
}

function endlessRequests(): GraveHarm<Run> {
  return {
    harm: 'never',
    find: (run) => (run.figures.failedRequests === null ? run : undefined),
    claim: () => t`the clients' requests would fail without end.`,
    cure: () => t`the clients' requests would stop failing.`,
    reason: endlessRequestsReason,
    title: t`Requests in the end`,
    cell: (run) => (run ? t`keep failing` : t`are answered`),
  };
}

/** How an update with a failing task ends, from the mildest to the worst. */
const STOPS = ['rolled-back', 'paused', 'failure-ignored'] as const;
type Stop = (typeof STOPS)[number];

/** A rollback that the user has asked for is no failure. */
const stopOf = ({ update, decisions }: Run): Stop | undefined =>
  isPaused(update)
    ? 'paused'
    : STOPS.find((stop) => stop !== 'paused' && decisions.some(({ outcome }) => outcome === stop));

function updateWords(stop: Stop, service: string): { claim: string; reason: string; cell: string } {
  switch (stop) {
    case 'rolled-back':
      return {
        claim: t`the failed update of ${service} would be rolled back.`,
        reason: t`A new task fails, and Swarm goes back to the previous version by itself.`,
        cell: t`is rolled back`,
      };
    case 'paused':
      return {
        claim: t`the update of ${service} would fail, and stay paused.`,
        reason: t`A new task fails, and a paused update waits for you.`,
        cell: t`is paused`,
      };
    case 'failure-ignored':
      return {
        claim: t`the update of ${service} would go on, although its new tasks fail.`,
        reason: t`Its failure action neither pauses it nor rolls it back.`,
        cell: t`ignores its failures`,
      };
  }
}

function failedUpdate(): GraveHarm<ReturnType<typeof updateWords> & { stop: Stop; service: string }> {
  return {
    harm: 'never',
    find: (run) => {
      const [stop, service] = [stopOf(run), shortList(run.disturbed)];
      return stop && { stop, service, ...updateWords(stop, service) };
    },
    extent: ({ stop }) => 2 ** STOPS.indexOf(stop),
    claim: ({ claim }) => claim,
    cure: ({ service }) => t`no update of ${service} would fail.`,
    reason: ({ reason }) => reason,
    title: t`The update`,
    cell: (found) => found?.cell ?? t`does not fail`,
    isMinor: true,
  };
}
