/** The snapshot's account of how things are for the visitors now. */
import { keep, keepRows } from '../../lib/keep-rows.ts';
import type { Micros } from '../../protocol/events.ts';
import { LONG_WAIT } from '../../protocol/request-history.ts';
import type { VisitedApplication, VisitorsView, VisitState } from '../../protocol/visitors.ts';
import { tallyView } from './tally.ts';
import type { PlannedVisit } from './visit-plan.ts';
import {
  emptyRecord,
  isPresent,
  tallyKey,
  type VisitorMemory,
  type VisitorState,
  type VisitRecord,
} from './visitor-state.ts';

/** After this many failures in a row, a visit fails although it has lately worked. */
const FAILING_STREAK = 3;

const AVAILABLE: VisitorsView = { mode: 'available', applications: [], troubles: [] };

/** Returns null if there are no visitors and no service has visits. It reuses what has not changed since `before`. */
export function visitorsView(
  { plan, memory }: VisitorState,
  isSending: boolean,
  now: Micros,
  before: VisitorsView | null,
): VisitorsView | null {
  if (!memory) return plan.some(({ visit }) => visit) ? AVAILABLE : null;
  const waiting = new Set<string>();
  for (const { planned, sentAt } of memory.underWay.values()) {
    if (now - sentAt < LONG_WAIT) break;
    waiting.add(planned.key);
  }
  const since = memory.stay && isPresent(memory.stay.until, now) ? memory.stay.since : null;
  const ids = new Set(isSending ? plan.map(({ application }) => application) : []);
  const applications = [...ids].map((id) => {
    const own = plan.filter(({ application }) => application === id);
    return applicationView(own, memory, waiting, since ?? now + 1, now);
  });
  const weights: Record<string, number> = {};
  for (const { service, visit } of plan) weights[service.id] = (weights[service.id] ?? 0) + (visit?.weight ?? 1);
  return keep(before ?? undefined, {
    mode: isSending ? 'visiting' : 'stopped',
    ...(since !== null && { since }),
    applications: keepRows(before?.applications ?? [], applications, ({ id }) => id),
    weights: keep(before?.weights, weights),
    troubles: memory.troubles,
  });
}

/** Answers from before `since`, the end of the latest break, say nothing about the present. */
function applicationView(
  plan: readonly PlannedVisit[],
  { records, tallies }: VisitorMemory,
  waiting: ReadonlySet<string>,
  since: Micros,
  now: Micros,
): VisitedApplication {
  const { application: id, service, visit: first } = plan[0]!;
  const made = plan.map(({ key, name, service, visit }) => {
    const known = records.get(key) ?? emptyRecord();
    const record =
      known.answer && known.answer.at < since ? { ...known, answer: null, streak: 0, versions: [] } : known;
    const isShown = Boolean(visit?.show ?? visit?.bar ?? visit?.count ?? visit?.version);
    return {
      name,
      service: service.name,
      counts: visit?.counts,
      record,
      isShown,
      state: stateOf(record, waiting.has(key), now),
    };
  });
  const rank = ({ state, isShown }: (typeof made)[number]): number => 2 * Number(state === 'fails') + Number(isShown);
  const [shown] = made
    .filter(({ record }) => record.answer)
    .sort((a, b) => rank(b) - rank(a) || b.record.answer!.at - a.record.answer!.at);
  const versions = made.flatMap(({ record, state }) => (state === 'fails' ? [] : record.versions));
  return {
    id,
    stack: service.stack,
    isPlain: first === null,
    visits: made.map(({ name, service, state, record: { succeeded, failed } }) => ({
      name,
      service,
      state,
      succeeded,
      failed,
    })),
    tallies: [...new Set(plan.flatMap(({ visit }) => visit?.counts ?? []))].flatMap((items) => {
      const tally = tallies.get(tallyKey(id, items));
      const isRead = made.some(({ counts, record, state }) => counts === items && record.answer && state !== 'fails');
      return tally?.last ? tallyView(items, isRead ? tally : { ...tally, short: 0 }) : [];
    }),
    answer: shown?.record.answer ?? null,
    versions: [...new Set(versions)]
      .sort()
      .map((name) => ({ name, share: versions.filter((one) => one === name).length / versions.length })),
  };
}

function stateOf(record: VisitRecord, isWaiting: boolean, now: Micros): VisitState {
  const { streak, answer } = record;
  if (streak >= FAILING_STREAK || (streak > 0 && !isPresent(record.succeededAt, now))) return 'fails';
  if (isPresent(record.failedAt, now)) return 'unreliable';
  if (isWaiting || isPresent(record.slowAt, now)) return 'slow';
  if (!answer) return 'unknown';
  return answer.outcome === 'setup' ? 'setup' : 'works';
}
