/** Reads a scheduling decision as its four stages: pending, filter, rank and assign. */
import { plural, t } from '@lingui/core/macro';
import {
  type DecidingRule,
  type Decision,
  decidingRule,
  isOwnNodeUnfit,
  nodeCounts,
} from '../../../diagnosis/facts/decision-figures.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { filterName, rejectionText, requirementText } from '../../../diagnosis/words/reasons.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { taskName, taskWithId } from '../../state/rows.ts';

export interface RankedNode {
  node: string;
  failures: number;
  serviceTasks: number;
  allTasks: number;
}

export interface RejectedNode {
  node: string;
  /** The first filter that the node failed, and why. */
  filter: string;
  reason: string;
  /** The later filters that it would also have failed. */
  otherFilters: readonly string[];
}

export interface Placement {
  event: Decision;
  task: string;
  /** The task's constraints and reservations. A preference rules out no node, so it is not one of them. */
  requirements: readonly string[];
  /** The filters that apply to the task, in the scheduler's order. */
  filters: readonly string[];
  eligible: number;
  /** The nodes that earlier tasks of the same batch had filled. */
  filled: number;
  /** The nodes that were checked; 0 if the trace does not tell. */
  total: number;
  /** The best eligible nodes, in order. The trace keeps eight at most. */
  ranked: readonly RankedNode[];
  rejected: readonly RejectedNode[];
  /** Why the chosen node came first. */
  decidedBy: DecidingRule;
  chosen: string | null;
  /** Docker's error, if no node is eligible. */
  error: string;
}

/** The view can step back through this many decisions. */
const MAX_DECISIONS = 60;

export const hasDetails = (event: TraceEvent): event is Decision =>
  event.kind === 'scheduler.unfit' || (event.kind === 'scheduler.decision' && event.data.ranking !== undefined);

/** Returns the service's latest decisions for which the trace has details. */
export function decisionsOf(events: readonly TraceEvent[], serviceId: string): Decision[] {
  const ref: ObjectRef = `service:${serviceId}`;
  return events
    .filter(hasDetails)
    .filter(({ objects }) => objects.includes(ref))
    .slice(-MAX_DECISIONS);
}

export function placementOf(event: Decision, snapshot: Snapshot | null, service: string): Placement {
  const task = taskWithId(snapshot, objectId(event.objects, 'task'));
  const { requirements = [], gates = [], refused = [] } = event.data;
  const { eligible, filled, rejected } = nodeCounts(event);
  const assignment = event.kind === 'scheduler.decision' ? event.data : null;
  const ranking = assignment?.ranking ?? [];
  const isRanked = (node: string): boolean => ranking.some(([name]) => name === node);
  return {
    event,
    eligible,
    filled,
    total: eligible + filled + rejected,
    task: task ? taskName(task) : t`${service} (deleted task)`,
    requirements: requirements.filter(({ code }) => code !== 'spread').map(requirementText),
    filters: gates.map(filterName),
    rejected: refused.map(([node, filter, text, also, [code]]) => ({
      node,
      filter: filterName(filter),
      reason: sentences(isRanked(node) && t`This is a former entry of the host.`, code ? rejectionText(code) : text),
      otherFilters: also.map(([other]) => filterName(other)),
    })),
    ranked: ranking.map(([node, failures, serviceTasks, allTasks]) => ({ node, failures, serviceTasks, allTasks })),
    decidedBy: assignment ? decidingRule(assignment) : 'only',
    chosen: assignment?.node ?? null,
    error: event.kind === 'scheduler.unfit' ? event.data.explanation : '',
  };
}

/** A task for which the scheduler found no node may since have found one, or have been removed. */
export function headingText({ event, task, chosen }: Placement, isPending: boolean): string {
  if (chosen !== null) return t`Why ${task} went to ${chosen}`;
  if (!isPending) return t`Why ${task} had to wait`;
  return event.kind === 'scheduler.unfit' && isOwnNodeUnfit(event.data)
    ? t`Why ${task} is Pending`
    : t`Why ${task} has no node`;
}

export const filterText = ({ eligible, total }: Placement): string =>
  total > 0 ? t`Eligible nodes: ${eligible} of ${total}` : t`Eligible nodes: ${eligible}`;

export const filledText = (filled: number): string =>
  plural(filled, {
    one: 'Earlier tasks of this batch had filled # other node.',
    other: 'Earlier tasks of this batch had filled # other nodes.',
  });

export function rankText({ decidedBy, chosen }: Placement, service: string): string {
  if (chosen === null) return t`No node to rank`;
  switch (decidedBy) {
    case 'only':
      return t`Only ${chosen} is left`;
    case 'failures':
      return t`From 5 recent failures on, fewer rank higher`;
    case 'serviceTasks':
      return t`Fewest ${service} tasks wins`;
    case 'allTasks':
      return t`Equal in ${service} tasks; fewest in total wins`;
    case 'tie':
      return t`Fewest tasks wins; the tie was broken at random`;
    case 'preference':
      return t`The placement preference comes first`;
    case 'batch':
      return t`Next in turn for this batch of tasks`;
  }
}
