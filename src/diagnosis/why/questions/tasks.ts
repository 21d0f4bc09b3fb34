/** Builds the Why tab's questions about a task: why it is on its node, waits, failed or replaced another. */

import { t } from '@lingui/core/macro';
import { isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import { hasSlot, nameOf } from '../../../protocol/task-slot.ts';
import { liveContainer, stopCause } from '../../facts/actual-state.ts';
import { laneOf } from '../../facts/lanes.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import { workingQuorum } from '../../facts/working-quorum.ts';
import { absenceOf, adviceOf, findingsOf } from './findings.ts';
import { adviceFor, taskPuzzle } from './puzzles.ts';
import { advised, asked, fixable, type Known, newestOwn, problem, type Question, withChains } from './question.ts';

export function taskQuestions(row: TaskView, task: string, known: Known): Question[] {
  const created = known.own.find(isKind('task.created'));
  const isReplacement = created?.data.reasonCode?.code === 'replaces';
  const puzzle = taskPuzzle(row, t`Why did ${task} fail?`, known);
  return [
    ...puzzle,
    ...stateQuestions(row, task, known).filter(({ question }) => question !== puzzle[0]?.question),
    ...asked(
      known,
      t`Why did ${task} replace an earlier task?`,
      isReplacement ? created : undefined,
      hasSlot(row)
        ? t`Swarm never restarts or moves a task. It creates a new one in the same slot.`
        : t`Swarm never restarts a task. For a global service, it creates a new one on the same node.`,
    ),
  ];
}

function stateQuestions(row: TaskView, task: string, known: Known): Question[] {
  const { serviceId, machine: node, state } = row;
  const latest = newestOwn(known, ({ kind }) => laneOf(kind) !== 'network') ?? known.own.at(-1);
  if (!isWanted(row)) return endQuestion(row, task, latest, known);
  const waiting = state === 'new' && known.own.findLast(isKind('allocator.waiting'));
  if (waiting) {
    const finding = findingsOf(known, `service:${serviceId}`).find(({ code }) => code === 'unallocated');
    return fixable(known, t`Why is ${task} still New?`, waiting, ...adviceOf(finding, known));
  }
  // Details already shows the scheduler's error, so the answer needs no preview.
  const unfit = state === 'pending' ? known.own.findLast(isKind('scheduler.unfit')) : undefined;
  const wait = unfit ?? latest;
  if (!node || unfit) {
    const question = node ? t`Why is ${task} still Pending?` : t`Why is ${task} not assigned to a node?`;
    return advised(known, question, wait, ...(wait ? adviceFor(wait) : []));
  }
  const progress = newestOwn(
    known,
    ({ kind, data }) =>
      kind === 'scheduler.decision' ||
      kind === 'task.created' ||
      (kind === 'task.state' && !OWN_ENDS.includes(data.state)),
  );
  // A task can start for another reason than it was placed, such as the end of its predecessor.
  const placed = known.own.filter(isKind('scheduler.decision')).slice(-1);
  const isEnded = state === 'failed' || state === 'rejected';
  return [
    ...(isEnded ? endQuestion(row, task, latest, known) : unnoticedQuestion(row, task, known)),
    ...withChains(asked(known, placementQuestion(nameOf(row) || task, node), progress ?? latest), ...placed),
  ];
}

const placementQuestion = (task: string, node: string): string => t`Why is ${task} on ${node}?`;

const OWN_ENDS: readonly TaskView['state'][] = ['failed', 'rejected', 'complete'];

/** Explains the earlier of the task's end and the order to stop it. A returning node reports old tasks as Failed. */
function endQuestion(row: TaskView, task: string, latest: TraceEvent | undefined, known: Known): Question[] {
  const first = known.own.find(
    ({ kind, data, objects }) =>
      objects.includes(`task:${row.id}`) &&
      ((kind === 'task.state' && OWN_ENDS.includes(data.state)) ||
        (kind === 'task.desired' && (data.to === 'shutdown' || data.to === 'remove'))),
  );
  const event = known.own.findLast(isKind('task.left')) ?? first ?? latest;
  if (first?.kind === 'task.state')
    return first.data.state === 'complete'
      ? asked(known, t`Why did ${task} end?`, event)
      : problem(known, t`Why did ${task} fail?`, event);
  // The task of a removed node names no host, but may still have a container on one.
  const stillRuns = known.snapshot.machines.some((machine) => liveContainer(row, machine));
  return problem(known, stillRuns ? t`Why should ${task} shut down?` : t`Why was ${task} shut down?`, event);
}

/** Explains a task that the managers list as Running, although its container has stopped. */
function unnoticedQuestion(row: TaskView, task: string, known: Known): Question[] {
  const { snapshot } = known;
  const { machine: node, state } = row;
  const cause =
    state === 'running' &&
    stopCause(
      row,
      snapshot.machines.find(({ name }) => name === node),
    );
  if (!cause || !node) return [];
  const exit = known.own.findLast(isKind('container.exited'));
  const hasExited = cause === 'container-ended' || cause === 'container-rerun';
  const [event, ...also] = [...absenceOf(node, known), ...(hasExited && exit ? [exit] : [])];
  const service = snapshot.services.find(({ id }) => id === row.serviceId);
  const isReplaced = service?.mode === 'replicated' && service.restarts === undefined;
  const fact = !workingQuorum(snapshot)?.leader
    ? t`Only a leader with a quorum can record that it has stopped, and there is none.`
    : hasExited
      ? t`The leader has not received the report of ${node} yet.`
      : service?.mode.endsWith('job')
        ? t`The leader does not give up the task of a job, even on a node that is Down.`
        : t`The leader gives up the tasks of ${node} only after it marks that node as Down.`;
  const question = isReplaced ? t`Why has ${task} not been replaced yet?` : t`Why is ${task} still listed as Running?`;
  return withChains(problem(known, question, event, fact), ...also);
}
