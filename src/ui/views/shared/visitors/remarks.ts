/** Writes the remarks on how an application works for its visitors (simulated users), such as "3 votes were lost". */
import { plural, t } from '@lingui/core/macro';
import { itemCount, visitName } from '../../../../diagnosis/words/visits.ts';
import type { VisitedApplication, VisitState } from '../../../../protocol/visitors.ts';

const SHORTFALLS = ['missing', 'uncounted', 'lost'] as const;
type Shortfall = (typeof SHORTFALLS)[number];
type RemarkKind = VisitState | Shortfall;

export interface Remark {
  kind: RemarkKind;
  text: string;
}

/** These rank above `lost`: a loss is permanent, and must not hide what goes wrong later. */
const ONGOING_PROBLEMS: readonly RemarkKind[] = ['fails', 'missing', 'uncounted', 'unreliable', 'slow'];
const WORST_FIRST: readonly RemarkKind[] = [...ONGOING_PROBLEMS, 'lost', 'setup', 'unknown', 'works'];

export const isProblemRemark = ({ kind }: Remark): boolean => kind === 'lost' || ONGOING_PROBLEMS.includes(kind);

/** These facts come from the cluster's state, which the visitors cannot see. */
export interface ClusterContext {
  /** Says how long the queues are, which tells more than "is slow". */
  wait?: string | null;
  /** The names of the visited services that run no task, or use a service that runs none. */
  stopped?: readonly string[];
}

/** Returns at least one remark, worst first. */
export function remarksOn({ visits, tallies }: VisitedApplication, { wait, stopped }: ClusterContext = {}): Remark[] {
  const remarks: Remark[] = [
    ...(wait ? [{ kind: 'slow', text: wait } as const] : []),
    ...visits.flatMap(({ name, service, state }) =>
      state === 'unknown' ? [] : visitRemark(visitName(name), state, stopped?.includes(service)),
    ),
    ...tallies.flatMap((tally) =>
      SHORTFALLS.flatMap((kind) => (tally[kind] ? { kind, text: shortfallText(kind, tally[kind], tally.items) } : [])),
    ),
  ];
  if (remarks.length === 0) return [{ kind: 'unknown', text: t`No answer yet` }];
  return remarks
    .filter(({ text }, index) => remarks.findIndex((one) => one.text === text) === index)
    .sort((a, b) => WORST_FIRST.indexOf(a.kind) - WORST_FIRST.indexOf(b.kind));
}

/** The remark for a single line. After a loss, it also says that the application works again. */
export function briefRemarkOn(application: VisitedApplication, context?: ClusterContext): Remark {
  const [worst, next] = remarksOn(application, context);
  const tally = application.tallies.find(({ lost }) => lost > 0);
  if (!tally || worst!.kind !== 'lost' || next?.kind !== 'works') return worst!;
  const items = itemCount(tally.lost, tally.items);
  return { kind: 'lost', text: t`Works, ${items} lost` };
}

/** Returns the application with the worst problem, or else the first. In a tie of problems, `shownId` stays. */
export function applicationToShow(
  applications: readonly VisitedApplication[],
  shownId?: string,
): VisitedApplication | undefined {
  const ranks = applications.map((application) => {
    const worst = remarksOn(application)[0]!;
    if (!isProblemRemark(worst)) return 0;
    const severity = worst.kind === 'lost' || worst.kind === 'slow' ? 2 : 6;
    return severity + preference(application, shownId);
  });
  return applications[ranks.indexOf(Math.max(...ranks))];
}

/** Breaks ties with 0 to 3 points, less than the gap between severities. An `isPlain` application only gets `GET /`. */
const preference = ({ id, isPlain }: VisitedApplication, shownId?: string): number =>
  (isPlain ? 0 : 2) + Number(id === shownId);

/** Answers from before a service stopped do not show that a visit still works. */
const visitRemark = (visit: string, state: Exclude<VisitState, 'unknown'>, isStopped = false): Remark =>
  state === 'works' && isStopped
    ? { kind: 'unknown', text: t`${visit} worked last time` }
    : { kind: state, text: visitText(visit, state, isStopped) };

function visitText(visit: string, state: Exclude<VisitState, 'unknown'>, isStopped: boolean): string {
  switch (state) {
    case 'works':
      return t`${visit} works`;
    case 'slow':
      return isStopped ? t`${visit} hangs` : t`${visit} is slow`;
    case 'unreliable':
      return t`${visit} fails at times`;
    case 'fails':
      return t`${visit} fails`;
    case 'setup':
      return t`${visit} is not installed yet`;
  }
}

function shortfallText(kind: Shortfall, count: number, noun: string): string {
  const items = itemCount(count, noun);
  if (kind === 'lost') return plural(count, { one: `${items} was lost`, other: `${items} were lost` });
  if (kind === 'missing') return plural(count, { one: `${items} is missing`, other: `${items} are missing` });
  return plural(count, { one: `${items} is not yet counted`, other: `${items} are not yet counted` });
}
