/** Prepares one decision of the scheduler for display: the task's requirements, the rejected nodes, and the ranking of the rest. */
import { t } from '@lingui/core/macro';
import { rejectionText, requirementText } from '../../content/words/reasons.ts';
import type { RankedNode, RejectedNode } from '../../protocol/event-payloads.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { SchedulerFilter } from '../../protocol/reasons.ts';

/** A rejected node: the first filter that rejected it, the reason as a sentence, and the filters that it would also fail. */
export interface RejectedRow {
  node: string;
  filter: SchedulerFilter;
  words: string;
  also: readonly SchedulerFilter[];
}

export interface DecisionText {
  /** Says how many nodes were eligible and how many were rejected. */
  summary: string;
  /** How many nodes each filter rejected. */
  rejections: [SchedulerFilter, number][];
  columns: string[];
  /** The eligible nodes, best first, with a cell per column. */
  rows: string[][];
  /** The column that separates the first row from the second; null if they are tied. */
  decidedBy: number | null;
  /** Says why the chosen node won. */
  note: string;
  /** Null if no node is eligible. */
  chosen: string | null;
  tie: boolean;
  demands: readonly string[];
  /** The filters that apply to the task, in order. */
  filters: readonly SchedulerFilter[];
  rejected: readonly RejectedRow[];
  /** Docker's message if no node is eligible. */
  error: string;
}

/** The scheduler ignores fewer recent failures than this. `swarmkit: manager/scheduler/scheduler.go maxFailures` */
const MANY_FAILURES = 5;

/** Returns the figures of a row that the scheduler compares. */
function comparedOf([, failures, ...tasks]: RankedNode): number[] {
  return [failures < MANY_FAILURES ? 0 : failures, ...tasks];
}

/** Returns null for other kinds of event, and for a decision whose details were not traced. */
export function readDecision(event: TraceEvent, service?: string): DecisionText | null {
  if (event.kind !== 'scheduler.unfit' && (event.kind !== 'scheduler.decision' || !event.data.ranking)) return null;
  const decision = event.kind === 'scheduler.decision' ? event.data : null;
  const { refused = [], requirements = [], gates = [] } = event.data;
  const ranking = decision?.ranking ?? [];
  const refusals = Object.entries(decision?.filters ?? {}) as [SchedulerFilter, number][];
  const eligible = decision?.candidates ?? 0;
  const rejected = decision ? refusals.reduce((sum, [, count]) => sum + count, 0) : refused.length;
  const decidedBy = decidingColumn(ranking);
  return {
    summary: rejected > 0 ? t`Eligible nodes: ${eligible}. Rejected: ${rejected}.` : t`Eligible nodes: ${eligible}.`,
    rejections: refusals,
    columns: [t`Node`, t`Recent failures`, service ? t`Tasks of ${service}` : t`Tasks of the service`, t`All tasks`],
    rows: ranking.map((row) => row.map(String)),
    decidedBy,
    note: decision && ranking.length > 1 ? verdict(decision.node, ranking, decidedBy) : '',
    chosen: decision?.node ?? null,
    tie: decision?.tie ?? false,
    demands: requirements.map(requirementText),
    filters: gates,
    rejected: refused.map(rejectedRow),
    error: event.kind === 'scheduler.unfit' ? event.data.explanation : '',
  };
}

function decidingColumn([first, second]: readonly RankedNode[]): number | null {
  if (!first || !second) return null;
  const others = comparedOf(second);
  return comparedOf(first).findIndex((figure, index) => figure !== others[index]) + 1 || null;
}

function verdict(node: string, ranking: readonly RankedNode[], decidedBy: number | null): string {
  if (ranking[0]?.[0] !== node)
    return t`The scheduler chose ${node} to spread the tasks evenly over the whole batch or placement preference.`;
  if (decidedBy === 1) return t`${node} had the fewest recent failures.`;
  if (decidedBy === 2) return t`${node} had the fewest tasks of this service.`;
  return decidedBy === 3
    ? t`${node} had the fewest tasks in total.`
    : t`The best nodes were tied, and ${node} was picked at random.`;
}

function rejectedRow([node, filter, , also, [rejection]]: RejectedNode): RejectedRow {
  return { node, filter, words: rejection ? rejectionText(rejection) : '', also: also.map(([name]) => name) };
}
