/**
 * Chooses the decision that the Scheduler view explains (its subject). Unless the user picks one, a decision is shown
 * only while it still describes the cluster and no request is followed. Otherwise the view shows the nodes as they are
 * now.
 */

import { chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import { type Decision, nodeCounts } from '../../../diagnosis/facts/decision-metrics.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import { TURN_STAGES } from '../../../protocol/highlight.ts';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { firstTriggerOf } from '../../../protocol/story.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { eventsAfter } from '../../state/event-log.ts';
import { machineNamed, nodeOfMachine, taskName, taskWithId } from '../../state/rows.ts';
import { dispatcherOf } from '../shared/dispatcher-of.ts';
import { nodeProblems } from '../shared/node-problems.ts';
import { isWantedDown } from '../shared/task-states.ts';
import { rejectingFiltersOf } from './placement.ts';

export const STAGES = ['pending', ...TURN_STAGES] as const;
export type Stage = (typeof STAGES)[number];

export interface Subject {
  decision: Decision;
  stage: Stage;
  /** During the filter stage, this many of the filters that rule out nodes have been applied. Without it, all have. */
  filtersApplied?: number | undefined;
}

export const isDecision = (event: TraceEvent): event is Decision =>
  event.kind === 'scheduler.decision' || event.kind === 'scheduler.unfit';

/**
 * Returns true if a decision has enough detail to be drawn. A large batch records that only for its first decisions.
 */
export const isDrawable = (event: TraceEvent): event is Decision =>
  event.kind === 'scheduler.unfit'
    ? event.data.refused !== undefined
    : event.kind === 'scheduler.decision' && (event.data.ranking !== undefined || event.data.preassigned === true);

export const isWaiting = (task: TaskView): boolean =>
  (task.state === 'new' || task.state === 'pending') && !isWantedDown(task);

export const taskOfDecision = (snapshot: Snapshot, { objects }: Decision): TaskView | undefined =>
  taskWithId(snapshot, objectId(objects, 'task'));

/** Returns the decision that is playing in slow motion, at the stage that it has reached. */
export function playingDecision({ highlights, now }: Snapshot, decisions: readonly Decision[]): Subject | null {
  const turn = highlights?.find(({ topic }) => topic === 'decision');
  const decision = turn && decisions.findLast(({ id }) => id === turn.id);
  if (!decision) return null;
  const progress = ((now - turn.from) / (turn.until - turn.from)) * TURN_STAGES.length;
  const stage = TURN_STAGES[Math.floor(progress)] ?? 'assign';
  if (stage !== 'filter') return { decision, stage };
  return { decision, stage, filtersApplied: 1 + Math.floor((progress % 1) * rejectingFiltersOf(decision).length) };
}

/**
 * Returns the decisions that the arrows step through: those of the change that the caption narrates (its story) if
 * `shown` is one of them, and otherwise all.
 */
export function reachableDecisions(
  { story }: Snapshot,
  all: readonly Decision[],
  shown: Decision | undefined,
): readonly Decision[] {
  const since = story ? firstTriggerOf(story) : 0;
  return shown && shown.id > since ? all.filter(({ id }) => id > since) : all;
}

/**
 * Returns the decision to show by default, or null. `decisions` are those of `events` that can be drawn. The task that
 * the caption names comes first, then one without a node.
 */
export function currentDecision(
  snapshot: Snapshot,
  events: readonly TraceEvent[],
  decisions: readonly Decision[],
): Decision | null {
  if (snapshot.followed || dispatcherOf(snapshot) === null) return null;
  const since = snapshot.story ? firstTriggerOf(snapshot.story) : 0;
  const waiting = snapshot.tasks.filter(isWaiting);
  const latest = decisions.at(-1);
  // Nothing is shown if the newest decision is older than the narrated change (`since`) or than a waiting task.
  if (!latest || latest.id < since) return null;
  if (waiting.some(({ createdAt }) => createdAt > latest.at)) return null;
  const stuck = new Set(waiting.filter(({ err }) => err).map(({ id }) => id));
  const named = taskInCaption(snapshot);
  const lastDecisionFor = (ids: ReadonlySet<string | null>): Decision | undefined =>
    ids.size > 0
      ? decisions.findLast(({ id, objects }) => id > since && ids.has(objectId(objects, 'task')))
      : undefined;
  const decision = (named && lastDecisionFor(new Set([named.id]))) ?? lastDecisionFor(stuck) ?? latest;
  const isStoryPlaying = snapshot.story && snapshot.story.phase.is !== 'recap';
  if (isOutdated(decision, snapshot, events)) return null;
  return !isStoryPlaying && hasClusterGrownSince(decision, snapshot) ? null : decision;
}

/** Returns true if nodes have joined since, or if a large batch went on beyond its traced decisions. */
function hasClusterGrownSince(decision: Decision, { nodes, tasks }: Snapshot): boolean {
  if (decision.kind === 'scheduler.unfit' || !decision.data.ranking) return false;
  const { node, ranking, candidates } = decision.data;
  const serviceId = objectId(decision.objects, 'service');
  // The third field of a ranked node is its number of tasks of this service.
  const tasksThen = ranking.find(([host]) => host === node)?.[2] ?? 0;
  const tasksNow = tasks.filter((task) => task.machine === node && task.serviceId === serviceId && !isWantedDown(task));
  return tasksNow.length > tasksThen + 1 || nodes.length > candidates + nodeCounts(decision).rejected;
}

function taskInCaption(snapshot: Snapshot): TaskView | undefined {
  const { topic, surprise, note } = chooseCaption(snapshot);
  const figures = topic.is === 'finding' ? topic.finding.figures : (surprise ?? note?.figures);
  const name = figures && 'task' in figures && figures.task;
  return name ? snapshot.tasks.find((task) => taskName(task) === name && !isWantedDown(task)) : undefined;
}

/** Returns true if the cluster has changed so much that the decision would mislead if it were taken for the present. */
export function isOutdated(decision: Decision, snapshot: Snapshot, events: readonly TraceEvent[]): boolean {
  const task = taskOfDecision(snapshot, decision);
  if (!task || isWantedDown(task)) return true;
  const isAvailable = (host: string): boolean => {
    const node = nodeOfMachine(snapshot, host);
    return node?.state === 'ready' && node.availability === 'active';
  };
  if (decision.kind === 'scheduler.unfit') return !isWaiting(task);
  // It is outdated if a ranked node has become unavailable, or one that was not ready has become available.
  const { ranking = [], refused = [] } = decision.data;
  const ranked = ranking.map(([host]) => host);
  if (!ranked.every(isAvailable)) return true;
  if (refused.some(([host, filter]) => filter === 'ready' && isAvailable(host) && !ranked.includes(host))) return true;
  const later = eventsAfter(events, decision.id);
  // The old tasks of an update stop after the decision, and its story accounts for that.
  const isPartOfStory = snapshot.story && decision.id > firstTriggerOf(snapshot.story);
  const stopsTask = (event: TraceEvent): boolean =>
    event.kind === 'task.desired' && (event.data.to === 'shutdown' || event.data.to === 'remove');
  if (!isPartOfStory && later.some(stopsTask)) return true;
  // A later fault also outdates it while a node has failed but the managers still list it as available.
  const hasFailed = ({ machine: host }: { machine: string }): boolean => {
    const machine = machineNamed(snapshot, host);
    return !machine || (isAvailable(host) && nodeProblems(snapshot, machine).length > 0);
  };
  return later.some(({ kind }) => kind === 'input.fault') && snapshot.nodes.some(hasFailed);
}
