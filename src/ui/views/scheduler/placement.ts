/**
 * Converts the event of a scheduling decision into a `Placement`, and writes the sentences for its four stages:
 * pending, filter, rank and assign.
 */

import { plural, t } from '@lingui/core/macro';
import {
  type DecidingRule,
  type Decision,
  decidingRule,
  isPreassignedNodeUnfit,
  nodeCounts,
} from '../../../diagnosis/facts/decision-metrics.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { filterName, rejectionText, requirementText } from '../../../diagnosis/words/reasons.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { taskName, taskWithId } from '../../state/rows.ts';
import { briefRejection } from '../shared/brief-rejection.ts';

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
  briefReasons: readonly string[];
  /** The later filters that it would also have failed. */
  otherFilters: readonly string[];
}

interface FilterResult {
  filter: string;
  /** A node counts only for the first filter that it failed. */
  rejected: number;
}

export interface Placement {
  event: Decision;
  task: string;
  service: string;
  serviceId: string | null;
  /** The task was created for one node, as a global service's are. */
  isPreassigned: boolean;
  /** The labels of its spread preferences. */
  spread: readonly string[];
  /** The task's constraints and reservations. A preference rules out no node, so it is not one of them. */
  requirements: readonly string[];
  /** The filters that apply to the task, in the scheduler's order. */
  filters: readonly string[];
  /** The filters that ruled out at least one node, with their counts. */
  rejectingFilters: readonly FilterResult[];
  eligible: number;
  /** The number of nodes that earlier tasks of the same batch had filled. */
  filled: number;
  /** The number of nodes that were checked, or 0 if the event does not record it. */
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

export const hasDetails = (event: TraceEvent): event is Decision =>
  event.kind === 'scheduler.unfit' || (event.kind === 'scheduler.decision' && event.data.ranking !== undefined);

export function placementOf(event: Decision, snapshot: Snapshot | null, service: string): Placement {
  const task = taskWithId(snapshot, objectId(event.objects, 'task'));
  const { requirements = [], gates = [], refused = [] } = event.data;
  const { eligible, filled, rejected } = nodeCounts(event);
  const assignment = event.kind === 'scheduler.decision' ? event.data : null;
  const ranking = assignment?.ranking ?? [];
  const isRanked = (node: string): boolean => ranking.some(([name]) => name === node);
  return {
    event,
    service,
    serviceId: objectId(event.objects, 'service'),
    rejectingFilters: rejectingFiltersOf(event),
    isPreassigned:
      event.kind === 'scheduler.unfit' ? isPreassignedNodeUnfit(event.data) : event.data.preassigned === true,
    spread: requirements.flatMap((one) => (one.code === 'spread' ? one.descriptor : [])),
    eligible,
    filled,
    total: eligible + filled + rejected,
    task: task ? taskName({ ...task, serviceName: service, machine: null }) : t`${service} (deleted task)`,
    requirements: requirements.filter(({ code }) => code !== 'spread').map(requirementText),
    filters: gates.map(filterName),
    rejected: refused.map(([node, filter, text, also, [code]]) => ({
      node,
      filter: filterName(filter),
      reason: sentences(isRanked(node) && t`This is a former entry of the host.`, code ? rejectionText(code) : text),
      briefReasons: briefRejection(filter, code),
      otherFilters: also.map(([other]) => filterName(other)),
    })),
    ranked: ranking.map(([node, failures, serviceTasks, allTasks]) => ({ node, failures, serviceTasks, allTasks })),
    decidedBy: assignment ? decidingRule(assignment) : 'only',
    chosen: assignment?.node ?? null,
    error: event.kind === 'scheduler.unfit' ? event.data.explanation : '',
  };
}

/** Returns the filters that ruled out nodes, in the order in which the scheduler applied them. */
export function rejectingFiltersOf({ kind, data }: Decision): FilterResult[] {
  const { gates = [], refused = [] } = data;
  return gates.flatMap((gate) => {
    const counted = kind === 'scheduler.decision' ? data.filters?.[gate] : undefined;
    const rejected = counted ?? refused.filter(([, filter]) => filter === gate).length;
    return rejected > 0 ? { filter: filterName(gate), rejected } : [];
  });
}

/**
 * Returns the host of the task that the decision's task was created to replace. A row's `successor` cannot tell,
 * because every earlier task of a slot has the newest one as its successor.
 */
export function replacedHost(decision: Decision, events: readonly TraceEvent[], snapshot: Snapshot): string | null {
  const id = objectId(decision.objects, 'task');
  const created = events.findLast((one) => one.kind === 'task.created' && objectId(one.objects, 'task') === id);
  const reason = created?.kind === 'task.created' ? created.data.reasonCode : undefined;
  return reason?.code === 'replaces' ? (taskWithId(snapshot, reason.task)?.machine ?? null) : null;
}

/** Returns the decision's heading. A task that found no node may since have found one, or have been removed. */
export function headingText({ isPreassigned, task, chosen }: Placement, isPending: boolean): string {
  if (chosen !== null) return t`Why ${task} went to ${chosen}`;
  if (!isPending) return t`Why ${task} had to wait`;
  return isPreassigned ? t`Why ${task} is Pending` : t`Why ${task} has no node`;
}

/** `node` is the host of the task that this one replaces, or null. `isOver` selects the past tense. */
export function pendingText(placement: Placement, node: string | null, isOver: boolean): string {
  const { task, requirements, isPreassigned } = placement;
  const list = requirements.join(', ');
  const replaces =
    node !== null && (isOver ? t`${task} replaced the task on ${node}.` : t`${task} replaces the task on ${node}.`);
  if (list) return sentences(replaces, t`${task} requires: ${list}`);
  if (replaces) return replaces;
  if (isPreassigned) return t`${task} needs a task on every eligible node.`;
  return isOver ? t`${task} needed a node.` : t`${task} needs a node.`;
}

export const filterText = ({ eligible, total }: Placement): string =>
  total > 0 ? t`Eligible nodes: ${eligible} of ${total}` : t`Eligible nodes: ${eligible}`;

export const filledText = (filled: number): string =>
  plural(filled, {
    one: 'Earlier tasks of this batch had filled # other node.',
    other: 'Earlier tasks of this batch had filled # other nodes.',
  });

export function rankText({ decidedBy, chosen, service, spread, ranked, isPreassigned }: Placement): string {
  if (isPreassigned) return t`A global task is created for one node, so there is nothing to rank.`;
  if (chosen === null) return t`No node is left to rank.`;
  if (ranked.length === 0) return t`The ranking is recorded only for the first tasks of a large batch.`;
  const labels = spread.join(', ');
  switch (decidedBy) {
    case 'only':
      return t`Only ${chosen} is left.`;
    case 'failures':
      return t`Nodes with 5 or more recent failures of ${service} come last.`;
    case 'serviceTasks':
      return t`The node with the fewest ${service} tasks wins, whatever else it runs.`;
    case 'allTasks':
      return t`Fewest ${service} tasks first. Among those nodes, fewest in total wins.`;
    case 'tie':
      return t`Fewest ${service} tasks first, then fewest in total. Chance breaks the tie.`;
    case 'preference':
      return t`The preference spreads the tasks over ${labels}. Nodes compete only within a group.`;
    case 'batch':
      return t`The nodes were ranked once for several tasks, and now take turns.`;
  }
}

export function assignText({ task, chosen }: Placement, isPending: boolean, isOver: boolean): string {
  if (chosen !== null) return isOver ? t`${task} went to ${chosen}.` : t`${task} goes to ${chosen}.`;
  return isPending ? t`${task} stays Pending until a node can take it.` : t`${task} had to wait.`;
}
