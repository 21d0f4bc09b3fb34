/** Builds the Why tab's questions about a task: why it is on its node, waits, failed or replaced another. */

import { t } from '@lingui/core/macro';
import { isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import { hasSlot, nameOf } from '../../../protocol/task-slot.ts';
import { assess } from '../../assessment/assess.ts';
import { liveContainer, stopCause } from '../../facts/actual-state.ts';
import { laneOf } from '../../facts/lanes.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import { adviceOf, causesOfAbsence, findingsOf } from './findings.ts';
import { adviceFor, taskPitfall } from './known-pitfalls.ts';
import {
  askAsProblem,
  askQuestion,
  askWithAdvice,
  askWithFix,
  newestKeyEvent,
  type Question,
  type QuestionContext,
  withChains,
} from './question.ts';

/** `task` is the display name of the task `row`. `context.own` has the events about it. */
export function taskQuestions(row: TaskView, task: string, context: QuestionContext): Question[] {
  const created = context.own.find(isKind('task.created'));
  const isReplacement = created?.data.reasonCode?.code === 'replaces';
  const pitfall = taskPitfall(row, t`Why did ${task} fail?`, context);
  return [
    ...pitfall,
    ...stateQuestions(row, task, context).filter(({ question }) => question !== pitfall[0]?.question),
    ...askQuestion(
      context,
      t`Why did ${task} replace an earlier task?`,
      isReplacement ? created : undefined,
      hasSlot(row)
        ? t`Swarm never restarts or moves a task. It creates a new one in the same slot.`
        : t`Swarm never restarts a task. For a global service, it creates a new one on the same node.`,
    ).map((question) => ({ ...question, answer: created })),
  ];
}

/** Asks about the first state that fits: it should no longer run, it is New, it waits for a node, or it has one. */
function stateQuestions(row: TaskView, task: string, context: QuestionContext): Question[] {
  const { serviceId, machine: node, state } = row;
  const latest = newestKeyEvent(context, ({ kind }) => laneOf(kind) !== 'network') ?? context.own.at(-1);
  if (!isWanted(row)) return endQuestion(row, task, latest, context);
  const waiting = state === 'new' && context.own.findLast(isKind('allocator.waiting'));
  if (waiting) {
    const finding = findingsOf(context, `service:${serviceId}`).find(({ code }) => code === 'unallocated');
    return askWithFix(context, t`Why is ${task} still New?`, waiting, ...adviceOf(finding, context));
  }
  // Details already shows the scheduler's error, so the answer needs no preview.
  const unfit = state === 'pending' ? context.own.findLast(isKind('scheduler.unfit')) : undefined;
  const wait = unfit ?? latest;
  if (!node || unfit) {
    const question = node ? t`Why is ${task} still Pending?` : t`Why is ${task} not assigned to a node?`;
    return askWithAdvice(context, question, wait, ...(wait ? adviceFor(wait) : []));
  }
  const progress = newestKeyEvent(
    context,
    ({ kind, data }) =>
      kind === 'scheduler.decision' ||
      kind === 'task.created' ||
      (kind === 'task.state' && !SELF_ENDED_STATES.includes(data.state)),
  );
  // A task can start for another reason than it was placed, such as the end of its predecessor.
  const placed = context.own.filter(isKind('scheduler.decision')).slice(-1);
  const isEnded = state === 'failed' || state === 'rejected';
  return [
    ...(isEnded ? endQuestion(row, task, latest, context) : unnoticedQuestion(row, task, context)),
    ...withChains(
      askQuestion(context, placementQuestion(nameOf(row) || task, node), progress ?? latest),
      ...placed,
    ).map((question) => ({ ...question, answer: placed[0] })),
  ];
}

const placementQuestion = (task: string, node: string): string => t`Why is ${task} on ${node}?`;

const SELF_ENDED_STATES: readonly TaskView['state'][] = ['failed', 'rejected', 'complete'];

/** Explains the earlier of the task's end and the order to stop it. A returning node reports old tasks as Failed. */
function endQuestion(
  row: TaskView,
  task: string,
  latest: TraceEvent | undefined,
  context: QuestionContext,
): Question[] {
  const first = context.own.find(
    ({ kind, data, objects }) =>
      objects.includes(`task:${row.id}`) &&
      ((kind === 'task.state' && SELF_ENDED_STATES.includes(data.state)) ||
        (kind === 'task.desired' && (data.to === 'shutdown' || data.to === 'remove'))),
  );
  const event = context.own.findLast(isKind('task.left')) ?? first ?? latest;
  if (first?.kind === 'task.state')
    return first.data.state === 'complete'
      ? askQuestion(context, t`Why did ${task} end?`, event)
      : askAsProblem(context, t`Why did ${task} fail?`, event);
  // The task of a removed node names no host, but may still have a container on one.
  const stillRuns = context.snapshot.machines.some((machine) => liveContainer(row, machine));
  return askAsProblem(context, stillRuns ? t`Why should ${task} shut down?` : t`Why was ${task} shut down?`, event);
}

/** Explains a task that the managers list as Running, although its container has stopped. */
function unnoticedQuestion(row: TaskView, task: string, context: QuestionContext): Question[] {
  const { snapshot } = context;
  const { machine: node, state } = row;
  const host = snapshot.machines.find(({ name }) => name === node);
  const cause = state === 'running' && stopCause(row, host);
  if (!cause || !node) return [];
  const exit = context.own.findLast(isKind('container.exited'));
  const hasExited = cause === 'container-ended' || cause === 'container-rerun';
  const [event, ...also] = [...causesOfAbsence(node, context), ...(hasExited && exit ? [exit] : [])];
  const service = snapshot.services.find(({ id }) => id === row.serviceId);
  // `restarts` is set only if the restart policy is limited.
  const willBeReplaced = service?.mode === 'replicated' && service.restarts === undefined;
  const whyUnnoticed = (): string => {
    if (!assess(snapshot).quorum.leader)
      return t`Only a leader with a quorum can record that it has stopped, and there is none.`;
    if (hasExited) return t`The leader has not received the report of ${node} yet.`;
    if (service?.mode.endsWith('job'))
      return t`The leader does not give up the task of a job, even on a node that is Down.`;
    return t`The leader gives up the tasks of ${node} only after it marks that node as Down.`;
  };
  const question = willBeReplaced
    ? t`Why has ${task} not been replaced yet?`
    : t`Why is ${task} still listed as Running?`;
  return withChains(askAsProblem(context, question, event, whyUnnoticed()), ...also);
}
