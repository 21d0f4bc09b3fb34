/** Reads from a scheduler event how many nodes could take the task, and which criterion chose among them. */
import type { RankedNode } from '../../protocol/event-payloads.ts';
import type { EventOf } from '../../protocol/events.ts';
import { MAX_FAILURES, TRACED_NODES, TRACED_REJECTIONS } from '../../protocol/scheduler-limits.ts';

export type Decision = EventOf<'scheduler.decision' | 'scheduler.unfit'>;
type Assignment = EventOf<'scheduler.decision'>['data'];

export type Criterion = 'failures' | 'serviceTasks' | 'allTasks';
export type DecidingRule = Criterion | 'only' | 'tie' | 'preference' | 'batch';

const hasPreference = ({ requirements = [] }: Assignment): boolean =>
  requirements.some(({ code }) => code === 'spread');

/**
 * Returns how many nodes could take the task. `candidates` is counted once for a batch of tasks, and the ranking omits
 * the nodes that the batch has filled since. With a preference, the ranking holds one group of nodes only.
 */
export const eligibleNodes = (data: Assignment): number =>
  data.ranking && data.ranking.length < TRACED_NODES && !hasPreference(data) ? data.ranking.length : data.candidates;

/** Counts the nodes by the scheduler's verdict. `rejected` is 0 if the event does not record it. */
export function nodeCounts({ kind, data }: Decision): { eligible: number; filled: number; rejected: number } {
  const listed = data.refused?.length ?? 0;
  if (kind === 'scheduler.unfit') return { eligible: 0, filled: 0, rejected: listed < TRACED_REJECTIONS ? listed : 0 };
  const eligible = eligibleNodes(data);
  const counted = Object.values(data.filters ?? {}).reduce((sum, count) => sum + count, 0);
  return { eligible, filled: data.candidates - eligible, rejected: Math.max(listed, counted) };
}

/**
 * Returns why the chosen node won. The scheduler ranks by recent failures, then by the service's tasks, then by all
 * tasks. `only` means that there was no second node, and `batch` that the chosen one was not ranked first.
 */
export function decidingRule(data: Assignment): DecidingRule {
  const { ranking = [], node: chosen, candidates } = data;
  // A ranking that holds every candidate shows that the preference has not split them into groups.
  if (hasPreference(data) && candidates > Math.max(1, ranking.length)) return 'preference';
  const [first, second] = ranking;
  if (!first || !second) return 'only';
  const [name, chosenFailures, chosenTasks, chosenTotal] = first;
  if (name !== chosen) return 'batch';
  // Failures decided if they put back the runner-up, or a node that has fewer tasks than the chosen one.
  const isPassedOver = ([, failures, tasks, total]: RankedNode, index: number): boolean =>
    failures >= MAX_FAILURES &&
    failures > chosenFailures &&
    (index === 1 || (tasks - chosenTasks || total - chosenTotal) < 0);
  if (ranking.some(isPassedOver)) return 'failures';
  const [, , secondTasks, secondTotal] = second;
  if (secondTasks !== chosenTasks) return 'serviceTasks';
  return secondTotal === chosenTotal ? 'tie' : 'allTasks';
}

/** Returns true if the scheduler checked only the node that the task was created for, as for a global service. */
export const isPreassignedNodeUnfit = ({ explanation }: EventOf<'scheduler.unfit'>['data']): boolean =>
  !explanation.startsWith('no suitable node');
