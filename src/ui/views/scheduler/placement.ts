/** Reads a scheduling decision as its four stages: pending, filter, rank and assign. */
import { t } from '@lingui/core/macro';
import { filterName, rejectionText, requirementText } from '../../../content/words/reasons.ts';
import type { EventOf, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { splitRef, taskName, taskWithId } from '../../state/rows.ts';

export type Decision = EventOf<'scheduler.decision' | 'scheduler.unfit'>;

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

export type Criterion = 'failures' | 'serviceTasks' | 'allTasks';

export interface Placement {
  event: Decision;
  task: string;
  /** The task's constraints, reservations and preferences. */
  requirements: readonly string[];
  /** The filters that apply to the task, in the scheduler's order. */
  filters: readonly string[];
  eligible: number;
  /** The best eligible nodes, in order. The trace keeps eight at most. */
  ranked: readonly RankedNode[];
  rejected: readonly RejectedNode[];
  /** Why the chosen node came first. */
  decidedBy: Criterion | 'only' | 'tie' | 'preference' | 'batch';
  chosen: string | null;
  /** Docker's error, if no node is eligible. */
  error: string;
}

/** The view can step back through this many decisions. */
const MAX_DECISIONS = 60;

/** SwarmKit holds recent failures against a node only from this number on (`maxFailures` in scheduler.go). */
const MAX_FAILURES = 5;

const hasDetails = (event: TraceEvent): event is Decision =>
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
  const taskId = event.objects.map(splitRef).find(({ kind }) => kind === 'task')?.id ?? null;
  const task = taskWithId(snapshot, taskId);
  const { requirements = [], gates = [], refused = [] } = event.data;
  const common = {
    event,
    task: task ? taskName(task) : service,
    requirements: requirements.map(requirementText),
    filters: gates.map(filterName),
    rejected: refused.map(([node, filter, text, also, [code]]) => ({
      node,
      filter: filterName(filter),
      reason: code ? rejectionText(code) : text,
      otherFilters: also.map(([other]) => filterName(other)),
    })),
  };
  if (event.kind === 'scheduler.unfit')
    return { ...common, eligible: 0, ranked: [], decidedBy: 'only', chosen: null, error: event.data.explanation };
  const { ranking = [], candidates, node: chosen } = event.data;
  const ranked = ranking.map(([node, failures, serviceTasks, allTasks]) => ({
    node,
    failures,
    serviceTasks,
    allTasks,
  }));
  const hasPreference = requirements.some(({ code }) => code === 'spread');
  const decidedBy = hasPreference && candidates > 1 ? 'preference' : decidingCriterion(ranked, chosen);
  return { ...common, eligible: candidates, ranked, decidedBy, chosen, error: '' };
}

function decidingCriterion(ranked: readonly RankedNode[], chosen: string): Placement['decidedBy'] {
  const [first, second] = ranked;
  if (!first || !second) return 'only';
  if (first.node !== chosen) return 'batch';
  const isPassedOver = (node: RankedNode): boolean =>
    node.failures >= MAX_FAILURES &&
    node.failures !== first.failures &&
    (node === second || node.serviceTasks < first.serviceTasks);
  if (ranked.some(isPassedOver)) return 'failures';
  if (first.serviceTasks !== second.serviceTasks) return 'serviceTasks';
  return first.allTasks === second.allTasks ? 'tie' : 'allTasks';
}

export function filterText({ eligible, rejected }: Placement): string {
  const total = eligible + rejected.length;
  return t`Eligible nodes: ${eligible} of ${total}`;
}

export function rankText({ decidedBy, chosen }: Placement, service: string): string {
  if (chosen === null) return t`No node to rank`;
  switch (decidedBy) {
    case 'only':
      return t`Only ${chosen} is left`;
    case 'failures':
      return t`Fewest recent failures wins`;
    case 'serviceTasks':
      return t`Fewest ${service} tasks wins`;
    case 'allTasks':
      return t`Fewest tasks in total wins`;
    case 'tie':
      return t`Fewest tasks wins; the tie was broken at random`;
    case 'preference':
      return t`The placement preference comes first`;
    case 'batch':
      return t`Next in turn for this batch of tasks`;
  }
}
