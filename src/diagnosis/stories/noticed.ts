/**
 * Picks the most important thing that the simulated visitors noticed of a story (a change of the cluster). Current
 * problems come before past ones. It uses only the story's start and end, so it works for every kind of story.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Noticed } from '../../protocol/story.ts';
import type { VisitedApplication, VisitorsView, VisitorTrouble, VisitState } from '../../protocol/visitors.ts';
import { SECOND } from '../facts/history/event-ref.ts';

/** The visitors need this long after the tasks run to see what has become of their data. */
const NOTICED_WITHIN = 15 * SECOND;
/** A fault also hits the requests that were sent just before it. */
const IN_FLIGHT_FOR = SECOND / 10;

/** Returns what is wrong for the visitors now, without a word on its cause. */
const currentProblem = (visitors: VisitorsView): Noticed | null =>
  acuteProblem(visitors, null) ?? shortfall(visitors, 'lost', 'still-lost');

/**
 * Returns the first verdict that applies, in the order of the checks below, or null if no application has visitors.
 * `troubles` are the periods in which something was wrong for them.
 */
export function visitorImpactOf(
  visitors: VisitorsView,
  startedAt: Micros,
  endedAt: Micros,
  now: Micros,
): Noticed | null {
  const { applications, since = now } = visitors;
  if (applications.length === 0) return null;
  // Visitors who came later cannot say how the story went.
  if (since > startedAt + SECOND) return currentProblem(visitors);
  const problems = visitors.troubles.filter((one) => one.endedAt === null || one.endedAt > startedAt);
  const olderProblems = problems.filter(({ from }) => from < startedAt - IN_FLIGHT_FOR);
  const acute = acuteProblem(visitors, lossSince(startedAt, visitors, olderProblems));
  if (acute) return acute;

  const has = (kind: VisitorTrouble['kind']): boolean => problems.some((one) => one.kind === kind);
  const stillLost = shortfall(visitors, 'lost', 'still-lost');
  if (!stillLost && (has('lost') || has('missing'))) return { is: 'came-back' };
  const failures = problems.filter(({ kind }) => kind === 'failed');
  const newFailures = failures.filter((one) => !olderProblems.includes(one));
  // Of an outage that began earlier, this story's share is unknown.
  const endsOutage = failures.some((one) => olderProblems.includes(one) && one.worsenedAt >= startedAt);
  if (newFailures.length > 0 && !endsOutage) return pastFailure(newFailures, applications);
  if (stillLost) return stillLost;
  if (has('uncounted')) return { is: 'caught-up' };
  const isSettled = now - endedAt >= NOTICED_WITHIN;
  if (failures.length === 0) return { is: isSettled ? 'nothing' : 'nothing-yet' };
  const hasCheckedData = ({ id, tallies }: VisitedApplication): boolean =>
    tallies.length > 0 && failures.some(({ application }) => application === id);
  return { is: isSettled && applications.some(hasCheckedData) ? 'intact' : 'works-again' };
}

const isFailing = ({ state }: { state: VisitState }): boolean => state === 'fails' || state === 'unreliable';

/**
 * Returns the worst current problem, or null. From the worst: visits that always fail, missing data, `newLoss`,
 * uncounted writes, visits that sometimes fail, and slow ones.
 */
function acuteProblem(visitors: VisitorsView, newLoss: Noticed | null): Noticed | null {
  const visits = visitors.applications.flatMap(({ visits, isPlain }) => visits.map((one) => ({ ...one, isPlain })));
  const has = (state: VisitState): boolean => visits.some((one) => one.state === state);
  const first = visits.find(isFailing);
  // A request that waits may yet fail, and the sentence should not change with each one.
  const second = visits.find((one) => one !== first && (isFailing(one) || one.state === 'slow'));
  const affected = visitors.applications.flatMap((one) => (one.visits.some(isFailing) ? one.visits : []));
  const failing: Noticed | undefined = first && {
    is: 'failing',
    visit: second ? null : { name: first.name, isPlain: first.isPlain },
    isTotal: (second ? affected : [first]).every(({ state }) => state === 'fails'),
  };
  if (failing && has('fails')) return failing;
  return (
    shortfall(visitors, 'missing', 'missing') ??
    newLoss ??
    shortfall(visitors, 'uncounted', 'uncounted') ??
    failing ??
    (has('slow') ? { is: 'slow' } : null)
  );
}

/**
 * Reports the first tally with such a gap, or null. A tally compares accepted writes, such as votes, with the count
 * that visitors read back: `uncounted` ones may still arrive, `missing` ones have gone from the count, and `lost` ones
 * stay out although newer ones arrive.
 */
function shortfall(
  { applications }: VisitorsView,
  field: 'uncounted' | 'missing' | 'lost',
  is: 'uncounted' | 'missing' | 'still-lost',
): Noticed | null {
  const tally = applications.flatMap(({ tallies }) => tallies).find((one) => one[field] > 0);
  return tally ? { is, items: tally.items, count: tally[field] } : null;
}

/**
 * Returns the data loss that has grown since the story began, or null. It is `lost-in-all` if the application was in
 * trouble already, because the story may then only have revealed the loss, or added to it.
 */
function lossSince(
  startedAt: Micros,
  { applications, troubles: problems }: VisitorsView,
  olderProblems: readonly VisitorTrouble[],
): Noticed | null {
  const loss = problems.findLast((one) => one.kind === 'lost' && one.endedAt === null && one.worsenedAt >= startedAt);
  const hit = applications.find(({ id }) => id === loss?.application);
  const tally = hit?.tallies.find(({ items }) => items === loss?.subject);
  if (!hit || !tally) return null;
  const isShared = olderProblems.some(({ application }) => application === hit.id);
  return { is: isShared ? 'lost-in-all' : 'lost', items: tally.items, count: tally.lost };
}

function pastFailure(failures: readonly VisitorTrouble[], applications: readonly VisitedApplication[]): Noticed {
  const { subject: name, application } = failures[0]!;
  const isPlain = applications.some((one) => one.id === application && one.isPlain);
  return {
    is: 'failed',
    visit: failures.every(({ subject }) => subject === name) ? { name, isPlain } : null,
    count: failures.reduce((sum, { count }) => sum + count, 0),
    seconds: Math.ceil(failingTime(failures) / SECOND),
  };
}

/** Returns the time in which any visit failed. Overlapping periods count once, and the time between two does not. */
function failingTime(failures: readonly VisitorTrouble[]): Micros {
  let [time, end] = [0, Number.NEGATIVE_INFINITY];
  for (const { from, worsenedAt } of failures.toSorted((a, b) => a.from - b.from)) {
    time += Math.max(0, worsenedAt - Math.max(from, end));
    end = Math.max(end, worsenedAt);
  }
  return time;
}
