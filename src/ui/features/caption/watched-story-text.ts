/** The captions for the stories of a watched swarm. They state only what the Engine API reports. */
import { plural, t } from '@lingui/core/macro';
import type { SpecChanges } from '../../../protocol/event-payloads.ts';
import type { CrashFigures, UpdateFigures, WatchedOutcome, WatchedPhase } from '../../../protocol/story.ts';
import { changePhrases } from '../../narration/change-summary.ts';
import { errorText } from '../../narration/docker-terms.ts';
import { describePlacements } from './placement-text.ts';
import { type CaptionText, duration, listOf, say } from './wording.ts';

export function describeWatchedPhase(phase: WatchedPhase): CaptionText {
  switch (phase.is) {
    case 'node-down': {
      const tasks = listOf(phase.tasks);
      return say(describeDown(phase.nodes), t`Waiting for another node: ${tasks}.`);
    }
    case 'tasks-moving': {
      const placements = describePlacements(phase.placements);
      return say(describeDown(phase.nodes), t`The scheduler places ${placements}.`);
    }
    case 'spec-changed':
      return say(describeSpec(phase), describeCount(phase));
    case 'update-running': {
      const { service, done, total } = phase;
      if (phase.isRollback)
        return say(
          t`${service} is rolling back to its previous version.`,
          describeChanges(phase),
          describeFailure(phase),
        );
      const tasks = listOf(phase.tasks);
      return say(
        t`Updating ${service}: ${done} of ${total} done.`,
        describeChanges(phase),
        describeFailure(phase) || describeUnfit(phase.unfit) || (tasks && t`Now replacing ${tasks}.`),
      );
    }
    case 'crashed':
      return say(...describeCrash(phase), describeReplacement(phase.next));
  }
}

export function describeWatchedOutcome(outcome: WatchedOutcome): string[] {
  switch (outcome.is) {
    case 'node-down': {
      const { moved, missing, globalTasks } = outcome;
      const [placements, tasks] = [describePlacements(moved), listOf(missing)];
      return [
        describeDown(outcome.nodes),
        tasks && t`Not replaced: ${tasks}.`,
        describeUnfit(outcome.error),
        moved.length > 0 ? t`Running again: ${placements}.` : '',
        globalTasks > 0 ? t`Tasks of global services are not replaced elsewhere.` : '',
        moved.length + missing.length + globalTasks === 0 ? t`There were no tasks to reschedule.` : '',
      ];
    }
    case 'node-ready': {
      const { node } = outcome;
      return [
        t`${node} is Ready again.`,
        outcome.availability === 'active'
          ? t`Nothing is rebalanced: running tasks stay where they are until you scale or update a service.`
          : t`It gets no new tasks until its availability is Active.`,
      ];
    }
    case 'spec-changed':
      return [describeSpec(outcome), describeCount(outcome), describeUnfit(outcome.unfit)];
    case 'update-paused': {
      const { service } = outcome;
      return [
        outcome.isRollback ? t`The rollback of ${service} is paused.` : t`The update of ${service} is paused.`,
        describeChanges(outcome),
        describeFailure(outcome),
      ];
    }
    case 'update-completed':
      return [describeCompleted(outcome), describeChanges(outcome), describeFailure(outcome)];
    case 'crashed': {
      const { task, runsOn: node } = outcome;
      if (node === null) return [...describeCrash(outcome), t`No new task has replaced it.`];
      return [t`${task} is running again, as a new task on ${node}.`, describeEnd(outcome)];
    }
  }
}

function describeDown(names: readonly string[]): string {
  const nodes = listOf(names);
  return plural(names.length, { one: `${nodes} is marked Down.`, other: `${nodes} are marked Down.` });
}

function describeSpec({ service, changes }: { service: string; changes: SpecChanges }): string {
  const summary = changePhrases(changes).join(', ');
  return summary ? t`${service} changed: ${summary}.` : t`${service} has a new spec.`;
}

function describeChanges({ changes }: UpdateFigures): string {
  const summary = changePhrases(changes).join(', ');
  return summary && t`Changes: ${summary}.`;
}

const describeCount = ({ live, desired }: { live: number; desired: number }): string =>
  t`Running tasks: ${live} of ${desired}.`;

const describeUnfit = (error: string): string => error && t`Scheduler: ${error}.`;

function describeFailure({ failure }: UpdateFigures): string {
  const error = errorText(failure);
  return error && t`A new task failed: ${error}.`;
}

function describeCompleted({ service, isRollback, seconds }: UpdateFigures & { seconds: number | null }): string {
  if (isRollback) return t`The rollback of ${service} is complete.`;
  if (seconds === null) return t`The update of ${service} is complete.`;
  const time = duration(seconds);
  return t`${service} was updated in ${time}.`;
}

/** This many ends in one slot are called a crash loop. */
const LOOP_FROM = 3;

function describeCrash(crash: CrashFigures): [string, string] {
  const { task, node, count } = crash;
  const time = duration(crash.seconds);
  if (crash.isRejected)
    return [
      count > 1
        ? t`${task} could not be started: ${count} attempts failed in ${time}.`
        : t`${task} could not be started.`,
      describeEnd(crash),
    ];
  if (count >= LOOP_FROM)
    return [t`${task} is in a crash loop: it ended ${count} times in ${time}.`, describeEnd(crash)];
  if (count > 1) return [t`${task} has ended again.`, describeEnd(crash)];
  return [node === null ? t`${task} has ended.` : t`${task} on ${node} has ended.`, describeEnd(crash)];
}

function describeEnd({ exitCode, error: message }: CrashFigures): string {
  const error = errorText(message);
  if (error) return t`Last error: ${error}.`;
  return exitCode === null ? '' : t`Last exit code: ${exitCode}.`;
}

function describeReplacement(next: Extract<WatchedPhase, { is: 'crashed' }>['next']): string {
  if (!next) return '';
  const { node } = next;
  if (node === null) return t`A new task waits for a node.`;
  if (next.isDelayed) return t`A new task on ${node} waits for the restart delay.`;
  return next.isRunning ? t`A new task is running on ${node}.` : t`A new task is starting on ${node}.`;
}
