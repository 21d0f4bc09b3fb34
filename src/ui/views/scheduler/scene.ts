/**
 * Builds the model that the Scheduler view draws: the nodes with their tasks, and the scheduler's verdict on each node.
 */

import { t } from '@lingui/core/macro';
import type { RequestedDrawings } from '../../../course/format/page-parts.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';
import { keepTopNodes } from '../parts/columns/excerpt.ts';
import { type ShownRows, tilesByMachine } from '../parts/columns/node-tiles.ts';
import { type ColumnNode, type ColumnPlan, columnPlan } from '../parts/columns/plan.ts';
import { allServiceStyles } from '../parts/columns/service-styles.ts';
import type { Tile } from '../parts/tile.ts';
import { TIME_PLACEHOLDER } from '../shared/node-line.ts';
import { nodeProblems } from '../shared/node-problems.ts';
import { hasEnded, isWantedDown } from '../shared/task-states.ts';
import type { Placement } from './placement.ts';
import { taskOfDecision } from './subject.ts';
import type { DecisionState } from './use-subject.ts';
import { countText, type Verdict, verdictsOf } from './verdicts.ts';

export interface SceneNode extends ColumnNode {
  tiles: Tile[];
  verdict: Verdict | null;
}

export interface SchedulerScene extends ColumnPlan {
  nodes: SceneNode[];
  pending: Tile[];
  /** The task that is being placed. */
  subject: ObjectRef[];
  /** The tasks that were placed after the decision that the user has chosen. */
  later: ReadonlySet<string>;
}

type SceneInput = Pick<DecisionState, 'subject' | 'placement' | 'decisions' | 'isChosen' | 'isPast'>;

export function sceneOf(
  snapshot: Snapshot,
  shown: ShownRows,
  focus: SceneInput,
  asked: RequestedDrawings,
): SchedulerScene {
  const { subject, placement, isChosen, isPast } = focus;
  const { picks, isLater } = splitAt(snapshot, focus);
  // The scheduler counts its own picks before they are committed.
  const hostOf = ({ id, machine }: TaskView): string | null => machine ?? picks.get(id) ?? null;
  const tiles = tilesByMachine(snapshot, shown, allServiceStyles(snapshot), { hostOf });
  const decided = subject && placement && verdictsOf(placement, subject, snapshot, isPast);
  const verdictOn = (node: ColumnNode): Verdict | null =>
    decided ? decided(node.name) : currentLoadVerdict(node, snapshot);
  const plan = columnPlan(snapshot, shown.machines, asked);
  return {
    ...plan,
    nodes: plan.nodes.map((node) => ({ ...node, tiles: tiles.get(node.name) ?? [], verdict: verdictOn(node) })),
    pending: tiles.get(null) ?? [],
    subject: subject ? [`task:${objectId(subject.decision.objects, 'task')}`] : [],
    later: new Set(isChosen ? shown.tasks.filter(isLater).map(({ id }) => `task:${id}`) : []),
  };
}

/** Splits the tasks at the shown stage: `picks` has the nodes of those assigned by then, `isLater` the rest. */
function splitAt(
  snapshot: Snapshot,
  { subject, decisions }: SceneInput,
): { picks: ReadonlyMap<string | null, string>; isLater(task: TaskView): boolean } {
  const picks = new Map<string | null, string>();
  if (!subject) return { picks, isLater: () => false };
  // The shown decision counts as made only at its last stage.
  const last = subject.decision.id - Number(subject.stage !== 'assign');
  const later = new Set<string | null>();
  for (const { kind, id, objects, data } of decisions) {
    if (kind !== 'scheduler.decision') continue;
    if (id <= last) picks.set(objectId(objects, 'task'), data.node);
    else later.add(objectId(objects, 'task'));
  }
  // Also goes by the time of creation, because most decisions of a large batch are not recorded.
  const since = taskOfDecision(snapshot, subject.decision)?.createdAt ?? subject.decision.at;
  return { picks, isLater: ({ id, createdAt }) => later.has(id) || (createdAt >= since && !picks.has(id)) };
}

/** Without a decision, a node shows how many tasks the scheduler would count, and the time until it is marked Down. */
function currentLoadVerdict({ name, notes }: ColumnNode, snapshot: Snapshot): Verdict | null {
  const node = nodeOfMachine(snapshot, name);
  if (!node) return null;
  const counted = snapshot.tasks.filter(
    (task) => task.nodeId === node.id && task.state !== 'pending' && !hasEnded(task.state) && !isWantedDown(task),
  );
  const tasks = countText(counted.length);
  const reasons = [t`${tasks} assigned`, tasks];
  return notes.some(({ countdown }) => countdown === 'down')
    ? { standing: 'silent', titles: [t`Down in ${TIME_PLACEHOLDER}`], reasons }
    : { standing: 'none', titles: [], reasons };
}

/** Reduces a large cluster to `count` nodes: the chosen one, one for each filter, and the best of the rest. */
export function excerptOf(snapshot: Snapshot, shown: ShownRows, placement: Placement | null, count: number): ShownRows {
  const { chosen, rejectingFilters = [], rejected = [], ranked = [] } = placement ?? {};
  const examples = rejectingFilters.map(({ filter }) => rejected.find((one) => one.filter === filter)?.node);
  const focus = placement
    ? [chosen, ...examples, ...[...ranked, ...rejected].map(({ node }) => node)]
    : (snapshot.story?.nodes ?? []);
  // Lower comes first: the nodes in focus, then those with a problem, then the healthy ones.
  const priorityOf = (name: string): number => {
    if (focus.includes(name)) return focus.indexOf(name);
    const isHealthy = nodeProblems(snapshot, machineNamed(snapshot, name)!).length === 0;
    return focus.length + Number(isHealthy);
  };
  return keepTopNodes(shown, priorityOf, count);
}
