/** Detects the story (the caption's steps) of a drain: the leader stops a node's tasks, and replaces them elsewhere. */

import type { StoryStep } from '../../../protocol/story.ts';
import { isAbandoned, nameOf } from '../../../protocol/task-slot.ts';
import { latest } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import type { Entry, Found } from '../../findings/rule.ts';
import { type Replacement, replacedAt, replacementOf, rescheduling } from '../replacement.ts';
import { placementsOf, problemOf } from '../slot-progress.ts';
import { type Ended, isTold, type Moving, PATIENCE, scheduling, type Teller, type Telling } from '../telling.ts';

export const drainStories: Teller = (situation, found) =>
  found.withCode('node-drained').flatMap((drain): Telling | [] => {
    const { since: trigger, subject } = drain;
    if (!isTold(trigger, situation) || found.get(subject.id, 'node-down')) return [];
    const tasks = replacementOf([subject.id], trigger, null, situation, found);
    const steps: StoryStep[] = ['drained'];
    // A node that is out of contact stops nothing.
    if (tasks.replaced.length + tasks.globalTasks > 0 && !found.absenceOf(subject.id)) steps.push('stopped');
    if (tasks.replaced.length > 0) steps.push('rescheduled');
    const reading = situation.hasLeader ? read(drain, tasks, situation, found) : null;
    return {
      trigger,
      action: trigger,
      actions: [{ kind: 'drain', name: subject.name }],
      isResumed: tasks.wasStuck,
      steps,
      nodes: [subject.name],
      findings: [drain],
      ...(reading ?? { lastsUntil: replacedAt(tasks, trigger) }),
    };
  });

function read(
  drain: Entry<'node-drained'>,
  tasks: Replacement,
  situation: Situation,
  found: Found,
): Moving | Ended | null {
  const {
    since: trigger,
    subject: { id, name: node },
  } = drain;
  // A drain leaves standalone containers alone, and lets the task of a job finish.
  const stopping = found.absenceOf(id)
    ? []
    : situation.tasks.on(id).filter((task) => {
        const service = situation.serviceWithId(task.serviceId ?? '');
        return task.serviceId && !isAbandoned(task) && !(service && isJob(service));
      });
  if (situation.now - trigger.at < PATIENCE) {
    const isPlacing = tasks.unfilled + tasks.pending.length > 0;
    const starting = isPlacing
      ? null
      : rescheduling(tasks, stopping.length > 0 ? 'stopped' : 'rescheduled', trigger.id, situation);
    // The replacements start once the old tasks have stopped.
    const stopped = stopping.length === 0 ? latest(tasks.replaced.map(({ ended }) => ended)) : null;
    if (starting) return { ...starting, since: Math.max(starting.since ?? trigger.at, stopped?.at ?? 0) };
    // The leader restarts no task while it still delays its start.
    const delayed = stopping.filter(({ desiredState }) => desiredState === 'ready');
    if (isPlacing || stopping.length > 0)
      return {
        step: isPlacing || stopping.length === 0 ? 'drained' : 'stopped',
        cause: trigger.id,
        phase: {
          is: 'draining',
          node,
          tasks: stopping.filter((task) => !delayed.includes(task)).map(nameOf),
          ...(delayed.length > 0 && { delayed: delayed.map(nameOf) }),
        },
        pacing: scheduling(`draining ${trigger.id}`, 3500, isPlacing ? 0.06 : 3, !isPlacing),
      };
  }
  const { obstacle } = tasks;
  if (
    !obstacle &&
    (tasks.isInterrupted || tasks.isIncomplete || tasks.started.length < tasks.replaced.length || stopping.length > 0)
  )
    return null;
  return {
    ended: latest([trigger, tasks.lastStart]) ?? trigger,
    stuck: obstacle && { at: 'rescheduled', finding: obstacle },
    outcome: {
      is: 'drain',
      node,
      moved: placementsOf(tasks.started),
      globalTasks: tasks.globalTasks,
      problem: problemOf(obstacle),
    },
  };
}
