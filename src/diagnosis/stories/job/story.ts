/** Detects the story (the caption's steps) of a job, which runs its tasks to completion, a few at a time. */
import type { StoryAction, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, isAfter, latest } from '../../facts/history/event-ref.ts';
import type { ServiceRecord } from '../../facts/history/service-history.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { totalOf } from '../../findings/job-running/rule.ts';
import { canStartStory, type DetectedStory, STALLED_AFTER, type StoryDetector } from '../detected-story.ts';
import { isStalled, recentServices } from '../recent-changes.ts';
import { problemOf } from '../slot-progress.ts';

const STEPS: StoryStep[] = ['stored', 'job-runs', 'job-completed'];

export const jobStories: StoryDetector = (situation, found) =>
  recentServices(situation).flatMap((record): DetectedStory | [] => {
    const row = situation.serviceWithId(record.id);
    const { changed: trigger, lastEvent } = record;
    if (!row || !isJob(row) || !canStartStory(trigger, situation)) return [];
    const { name: service, completed = 0 } = row;
    const total = totalOf(row, situation);
    const runningFinding = found.get(row.id, 'job-running');
    const isResumed = isAfter(record.unfit, trigger);
    const actions: StoryAction[] = [{ kind: 'job', name: service }];
    const base = { trigger, action: trigger, actions, isResumed, steps: STEPS, findings: [runningFinding] };
    // An unfinished job that cannot advance is dormant: it has no caption, but stays part of a joint story. A job that
    // has no such finding gives no story (`[]`).
    const dormant = runningFinding ? { ...base, lastsUntil: lastEvent.at + STALLED_AFTER } : null;
    if (!situation.hasLeader) return dormant ?? [];
    const obstacle = found.obstacleOf(row.id);
    if (obstacle?.severity === 'problem') {
      const outcome = { is: 'job', service, completed, problem: problemOf(obstacle) } as const;
      return { ...base, ended: obstacle.since, stuck: { at: 'job-runs', finding: obstacle }, outcome };
    }
    if (total > 0 && completed >= total && lastEvent.id > trigger.id) {
      const unfinished = row.mode === 'global-job' ? unfinishedNodes(record, situation) : [];
      const outcome = {
        is: 'job',
        service,
        completed,
        problem: null,
        ...(unfinished.length > 0 && { unfinished }),
      } as const;
      return { ...base, ended: lastCompletion(record, situation) ?? lastEvent, outcome };
    }
    // A run that has been in a crash loop gets no story, which would otherwise resume between two attempts.
    const hasLooped = [...record.failedSlots]
      .flat()
      .some(({ failure }) => failure && failure.streak > 1 && isAfter(failure, trigger));
    if (!runningFinding || hasLooped) return [];
    if (runningFinding.figures.awaits || isStalled(record, situation)) return dormant ?? [];
    return {
      ...base,
      step: 'job-runs',
      cause: lastEvent.id,
      phase: { is: 'job', service, completed, running: runningFinding.figures.running, total },
    };
  });

/** Returns when the job's last task completed. Later reports from a returning node do not count. */
function lastCompletion({ tasks: records, changed }: ServiceRecord, { tasks }: Situation): EventRef | null {
  const done = records.filter(
    ({ id, created, stopped }) => isAfter(created, changed) && !stopped && tasks.get(id)?.state === 'complete',
  );
  return latest(done.map(({ ended }) => ended));
}

/** Returns the nodes on which a global job has not completed. Docker's total omits tasks lost with their node. */
function unfinishedNodes({ slots, changed }: ServiceRecord, { tasks }: Situation): string[] {
  return [...slots.values()].flatMap((slot) => {
    const tasksOfRun = slot.filter(({ created }) => isAfter(created, changed)).flatMap(({ id }) => tasks.get(id) ?? []);
    return tasksOfRun.some(({ state }) => state === 'complete') ? [] : (tasksOfRun.at(-1)?.machine ?? []);
  });
}
