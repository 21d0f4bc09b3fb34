/** Prepares one decision of the scheduler for display: the task's requirements, the rejected nodes, and the ranking of the rest. */
import { plural, t } from '@lingui/core/macro';
import { type DecidingRule, decidingRule, nodeCounts } from '../../diagnosis/facts/decision-figures.ts';
import { rejectionText, requirementText } from '../../diagnosis/words/reasons.ts';
import type { RejectedNode } from '../../protocol/event-payloads.ts';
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

/** Returns null for other kinds of event, and for a decision whose details were not traced. */
export function readDecision(event: TraceEvent, service?: string): DecisionText | null {
  if (event.kind !== 'scheduler.unfit' && (event.kind !== 'scheduler.decision' || !event.data.ranking)) return null;
  const decision = event.kind === 'scheduler.decision' ? event.data : null;
  const { refused = [], requirements = [], gates = [] } = event.data;
  const ranking = decision?.ranking ?? [];
  const refusals = Object.entries(decision?.filters ?? {}) as [SchedulerFilter, number][];
  const { eligible, filled, rejected } = nodeCounts(event);
  return {
    summary: rejected > 0 ? t`Eligible nodes: ${eligible}. Rejected: ${rejected}.` : t`Eligible nodes: ${eligible}.`,
    rejections: refusals,
    columns: [t`Node`, t`Recent failures`, service ? t`Tasks of ${service}` : t`Tasks of the service`, t`All tasks`],
    rows: ranking.map((row) => row.map(String)),
    note: decision ? `${verdict(decision.node, decidingRule(decision))} ${filledText(filled)}`.trim() : '',
    chosen: decision?.node ?? null,
    tie: decision?.tie ?? false,
    demands: requirements.map(requirementText),
    filters: gates,
    rejected: refused.map(rejectedRow),
    error: event.kind === 'scheduler.unfit' ? event.data.explanation : '',
  };
}

function verdict(node: string, rule: DecidingRule): string {
  switch (rule) {
    case 'only':
      return '';
    case 'preference':
      return t`The placement preference chose a group of nodes first, and only that group is ranked.`;
    case 'batch':
      return t`${node} was next in turn for this batch of tasks.`;
    case 'failures':
      return t`Once a node has 5 recent failures, one with fewer ranks higher.`;
    case 'serviceTasks':
      return t`${node} had the fewest tasks of this service.`;
    case 'allTasks':
      return t`Of the nodes with the fewest tasks of this service, ${node} had the fewest tasks in total.`;
    case 'tie':
      return t`The best nodes were tied, and ${node} was picked at random.`;
  }
}

export const filledText = (filled: number): string =>
  filled === 0
    ? ''
    : plural(filled, {
        one: 'Earlier tasks of this batch had filled # other node.',
        other: 'Earlier tasks of this batch had filled # other nodes.',
      });

function rejectedRow([node, filter, , also, [rejection]]: RejectedNode): RejectedRow {
  return { node, filter, words: rejection ? rejectionText(rejection) : '', also: also.map(([name]) => name) };
}
