/**
 * Describes the scheduler's latest verdict on each node (chosen, eligible or rejected), with a reason such as "had no
 * web task", until the tasks that it placed run. The verdicts come from the scheduler's events, in which a `RankedNode`
 * is the tuple [host, recent failures, tasks of this service, all tasks].
 */

import { plural, t } from '@lingui/core/macro';
import { type DecidingRule, type Decision, decidingRule } from '../../../../diagnosis/facts/decision-metrics.ts';
import { rejectionText } from '../../../../diagnosis/words/reasons.ts';
import type { RankedNode, RejectedNode } from '../../../../protocol/event-payloads.ts';
import type { TraceEvent } from '../../../../protocol/events.ts';
import { MAX_FAILURES } from '../../../../protocol/scheduler-limits.ts';
import type { Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { splitRef, taskWithId } from '../../../state/rows.ts';
import type { ServiceStyle } from '../../parts/tile.ts';
import { briefRejection } from '../../shared/brief-rejection.ts';
import { taskLabel } from '../../shared/marks/message-styles.ts';
import type { NodeCondition } from '../../shared/node-condition.ts';
import { hasEnded, isWantedDown } from '../../shared/task-states.ts';

export interface Rank {
  verdict: 'chosen' | 'eligible' | 'rejected';
  /** Wordings of the reason, longest first. */
  texts: string[];
  /** The condition for which the node was rejected. */
  condition?: NodeCondition;
  /** The reason in full. */
  description: string;
  /** The number of tasks that the node was given. */
  given: number;
  hueIndex?: number | undefined;
  /** The one task that the node gets. */
  task?: string;
}

const MAX_CHOSEN = 2;
const USUAL_START_MICROS = 2e6;

const isStartingUp = (task: TaskView): boolean =>
  task.state !== 'running' && !hasEnded(task.state) && !isWantedDown(task);

/** A task that takes longer to start waits for its health check, which then is the thing to watch. */
const awaitsHealthCheck = ({ state, since }: TaskView, { now }: Snapshot): boolean =>
  state === 'starting' && now - since > USUAL_START_MICROS;

/**
 * Returns the verdicts by host. The first few decisions are highlighted one by one. After that, a service's tasks that
 * were placed together count as one decision, with the counts from before it. `staysVisible` keeps it once they run.
 */
export function ranksOf(
  snapshot: Snapshot,
  events: readonly TraceEvent[],
  serviceStyles: ReadonlyMap<string, ServiceStyle>,
  staysVisible: boolean,
): Map<string, Rank> {
  const ranks = new Map<string, Rank>();
  const recent = staysVisible || snapshot.tasks.some(isStartingUp) ? decisionsIn(snapshot, events) : [];
  const highlighted = recent.find(({ event }) =>
    snapshot.highlights?.some(({ topic, id }) => topic === 'decision' && id === event.id),
  );
  // Choose the decisions to show (`batch`): the highlighted one, or the newest and those made together with it.
  const latest =
    highlighted ??
    recent.findLast(({ task }) => staysVisible || (isStartingUp(task) && !awaitsHealthCheck(task, snapshot)));
  if (!latest) return ranks;
  const { serviceId, serviceName } = latest.task;
  const service = serviceStyles.get(serviceName)?.label || serviceName;
  const simultaneous = highlighted
    ? [highlighted]
    : recent.filter(({ task, event }) => task.serviceId === serviceId && event.at === latest.event.at);
  // Once the others run, the picture is about the task that found no node.
  const isSettled =
    !staysVisible && !highlighted && simultaneous.every(({ task }) => task.nodeId === null || !isStartingUp(task));
  const batch = isSettled && latest.event.kind === 'scheduler.unfit' ? [latest] : simultaneous;
  const serviceColour = { hueIndex: serviceStyles.get(serviceName)?.hueIndex };
  const placements = batch.flatMap(({ event }) => (event.kind === 'scheduler.decision' ? [event.data] : []));
  // The verdicts on many tasks at once would only repeat what their tiles show.
  if (!staysVisible && new Set(placements.map(({ node }) => node)).size > MAX_CHOSEN) return ranks;
  // True if a node with the same counts got no task, so that this one has won a tie.
  const hasBeatenEqualNode = ([, ...counts]: RankedNode, ranking: readonly RankedNode[]): boolean =>
    ranking.some(
      ([host, ...otherCounts]) => otherCounts.join() === counts.join() && !placements.some(({ node }) => node === host),
    );
  // Each ranked node gets its counts as text. The cases below replace that text, and the last that applies wins.
  for (const placement of placements)
    for (const ranked of placement.ranking ?? []) {
      const [host] = ranked;
      if (ranks.has(host)) continue;
      const given = placements.filter(({ node }) => node === host).length;
      const rule = decidingRule(placement);
      let texts = rankTexts(ranked, placement.ranking!, rule, service);
      // A task from an earlier decision is counted but not on the card yet, so the label names that task instead.
      const earlierPick =
        highlighted &&
        given === 0 &&
        recent.findLast(
          ({ event, task }) =>
            event.id < highlighted.event.id &&
            event.kind === 'scheduler.decision' &&
            event.data.node === host &&
            task.nodeId === null &&
            isStartingUp(task),
        );
      if (earlierPick) texts = gainTexts(1, taskLabel(earlierPick.task, snapshot));
      const winsTie = given === 1 && rule === 'tie' && hasBeatenEqualNode(ranked, placement.ranking!);
      const metricText = texts[0]!;
      if (given > 0) texts = winsTie ? [t`wins the tie`] : choiceReasons(ranked, placement.ranking!, service);
      // The card still shows a task that is to be stopped, but the scheduler has not counted it.
      const isLeaving = (one: TaskView) => one.machine === host && one.state === 'running' && isWantedDown(one);
      if (given > 0 && !winsTie && snapshot.tasks.some(isLeaving))
        texts = [plural(ranked[3], { one: 'keeps # task', other: 'keeps # tasks' })];
      ranks.set(host, {
        verdict: given > 0 ? 'chosen' : 'eligible',
        texts,
        description: winsTie ? t`${metricText}, wins the tie` : metricText,
        given,
        ...(given > 0 && serviceColour),
        ...(given === 1 && {
          task: taskLabel(
            batch.find(({ event }) => event.kind === 'scheduler.decision' && event.data.node === host)!.task,
            snapshot,
          ),
        }),
      });
    }
  // A rejection never replaces a verdict, because a host that has joined again is also rejected as its former node.
  for (const rejected of batch.flatMap(({ event }) => event.data.refused ?? []))
    if (!ranks.has(rejected[0])) ranks.set(rejected[0], rejection(rejected));
  return ranks;
}

function decisionsIn(snapshot: Snapshot, events: readonly TraceEvent[]): { event: Decision; task: TaskView }[] {
  return events.flatMap((event) => {
    if (event.kind !== 'scheduler.decision' && event.kind !== 'scheduler.unfit') return [];
    const task = taskWithId(snapshot, event.objects.map(splitRef).find(({ kind }) => kind === 'task')?.id ?? null);
    return task ? [{ event, task }] : [];
  });
}

/** Returns texts, longest first, for the metric by which a node is compared with the best one. */
export function rankTexts(
  [, failures, count, total]: RankedNode,
  ranking: readonly RankedNode[],
  rule: DecidingRule,
  service: string,
): string[] {
  if (failures >= MAX_FAILURES) return [t`${failures} failures`];
  const all = plural(total, { one: '# task', other: '# tasks' });
  const hasOtherServices = ranking.some(([, , serviceTasks, allTasks]) => serviceTasks !== allTasks);
  if ((rule === 'allTasks' || rule === 'tie') && hasOtherServices && count === ranking[0]![2])
    return [plural(total, { one: 'has # task', other: 'has # tasks' }), all, String(total)];
  if (count === 0) return [t`no task of ${service}`, t`has none`, '0'];
  return [
    plural(count, { one: `# task of ${service}`, other: `# tasks of ${service}` }),
    ...(count === total ? [all] : [t`has ${count} already`, t`has ${count}`]),
    String(count),
  ];
}

/** Returns texts for why a node was chosen. They use the past tense, because the card already shows the new task. */
export function choiceReasons(
  [host, , count, total]: RankedNode,
  ranking: readonly RankedNode[],
  service: string,
): string[] {
  const others = ranking.filter(([name]) => name !== host);
  if (others.length === 0) return [];
  if (others.some(([, , serviceTasks, allTasks]) => serviceTasks === count && allTasks > total))
    return [
      others.every(([, , , allTasks]) => allTasks > total)
        ? t`fewest tasks`
        : plural(total, { one: 'had # task', other: 'had # tasks' }),
    ];
  if (count === 0) return [t`had no ${service} task`, t`had none`];
  return [plural(count, { one: `had # task of ${service}`, other: `had # tasks of ${service}` }), t`had ${count}`];
}

/** Returns texts, longest first, for the tasks that a node gets. `gain` names the task if there is only one. */
export function gainTexts(given: number, gain?: string): string[] {
  return [
    ...(gain ? [t`gets ${gain}`] : []),
    plural(given, { one: 'gets # task', other: 'gets # tasks' }),
    t`chosen`,
    `+${given}`,
  ];
}

function rejection([, filter, text, , [reason]]: RejectedNode): Rank {
  const unreadyState = reason?.code === 'not-ready' ? reason.state : null;
  const state = reason?.code === 'availability' ? reason.availability : unreadyState;
  const texts = briefRejection(filter, reason);
  const condition = state === 'down' ? 'down' : state === 'drain' ? 'drained' : undefined;
  return { verdict: 'rejected', texts, condition, description: reason ? rejectionText(reason) : text, given: 0 };
}
