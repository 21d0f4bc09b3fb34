/** Detects the story (the caption's steps) of a drain: the leader stops a node's tasks, and replaces them elsewhere. */

import type { StoryStep } from '../../../protocol/story.ts';
import { isAbandoned, nameOf } from '../../../protocol/task-slot.ts';
import { latest } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import type { FindingEntry, FindingSet } from '../../findings/rule.ts';
import {
  canStartStory,
  type DetectedStory,
  type Ended,
  type InProgress,
  STALLED_AFTER,
  type StoryDetector,
  schedulingPacing,
} from '../detected-story.ts';
import { type Replacement, replacedAt, replacementOf, reschedulingStep } from '../replacement.ts';
import { placementsOf, problemOf } from '../slot-progress.ts';

/** The real time for reading the caption, and the simulated time that its two phases usually take. */
const READ_MS = 3500;
const PLACING_SECONDS = 0.06;
const STOPPING_SECONDS = 3;

export const drainStories: StoryDetector = (situation, found) =>
  found.withCode('node-drained').flatMap((drain): DetectedStory | [] => {
    const { since: trigger, subject } = drain;
    if (!canStartStory(trigger, situation) || found.get(subject.id, 'node-down')) return [];
    const replacement = replacementOf([subject.id], trigger, null, situation, found);
    const steps: StoryStep[] = ['drained'];
    // A node that is out of contact stops nothing.
    if (replacement.replaced.length + replacement.globalTasks > 0 && !found.absenceOf(subject.id))
      steps.push('stopped');
    if (replacement.replaced.length > 0) steps.push('rescheduled');
    const status = situation.hasLeader ? statusOf(drain, replacement, situation, found) : null;
    return {
      trigger,
      action: trigger,
      actions: [{ kind: 'drain', name: subject.name }],
      isResumed: replacement.wasStuck,
      steps,
      nodes: [subject.name],
      findings: [drain],
      ...(status ?? { lastsUntil: replacedAt(replacement, trigger) }),
    };
  });

/**
 * Returns the drain's current step, or its end. Null means that it has no caption, as it is neither moving nor done.
 */
function statusOf(
  drain: FindingEntry<'node-drained'>,
  replacement: Replacement,
  situation: Situation,
  found: FindingSet,
): InProgress | Ended | null {
  const trigger = drain.since;
  const { id, name: node } = drain.subject;
  // A drain leaves standalone containers alone, and lets the task of a job finish.
  const stopping = found.absenceOf(id)
    ? []
    : situation.tasks.on(id).filter((task) => {
        const service = situation.serviceWithId(task.serviceId);
        return task.serviceId && !isAbandoned(task) && !(service && isJob(service));
      });
  if (situation.now - trigger.at < STALLED_AFTER) {
    const isPlacing = replacement.unfilled + replacement.pending.length > 0;
    const starting = isPlacing
      ? null
      : reschedulingStep(replacement, stopping.length > 0 ? 'stopped' : 'rescheduled', trigger.id, situation);
    // The replacements start once the old tasks have stopped.
    const stopped = stopping.length === 0 ? latest(replacement.replaced.map(({ ended }) => ended)) : null;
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
        pacing: schedulingPacing(
          `draining ${trigger.id}`,
          READ_MS,
          isPlacing ? PLACING_SECONDS : STOPPING_SECONDS,
          !isPlacing,
        ),
      };
  }
  const { obstacle, isInterrupted, isIncomplete, started, replaced } = replacement;
  const isUnfinished = isInterrupted || isIncomplete || started.length < replaced.length || stopping.length > 0;
  if (isUnfinished && !obstacle) return null;
  return {
    ended: latest([trigger, replacement.lastStart]) ?? trigger,
    stuck: obstacle && { at: 'rescheduled', finding: obstacle },
    outcome: {
      is: 'drain',
      node,
      moved: placementsOf(replacement.started),
      globalTasks: replacement.globalTasks,
      problem: problemOf(obstacle),
    },
  };
}
