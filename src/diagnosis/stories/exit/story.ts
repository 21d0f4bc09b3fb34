/**
 * Detects the story (the caption's steps) of a container's exit: the task fails, the restart delay passes, and a new
 * task runs, or exits in its turn.
 */
import type { ServiceView } from '../../../protocol/snapshot.ts';
import type { StoryStep } from '../../../protocol/story.ts';
import { isAfter, latest } from '../../facts/history/event-ref.ts';
import { type Failure, successorsOf, type TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob, SETTLES_WITHIN } from '../../facts/situation/slot-failures.ts';
import { placementOf } from '../../facts/situation/task-index.ts';
import type { FindingEntry, FindingSet } from '../../findings/rule.ts';
import {
  canStartStory,
  type DetectedStory,
  type Ended,
  type InProgress,
  STALLED_AFTER,
  type StoryBase,
  type StoryDetector,
  schedulingPacing,
} from '../detected-story.ts';
import { healthCheckStep } from '../health-wait.ts';
import {
  filledAt,
  isDelayed,
  nameOfRecord,
  problemOf,
  reachedAt,
  slotProgress,
  taskNameFields,
} from '../slot-progress.ts';

const STEPS: StoryStep[] = ['task-fails', 'restart-delay', 'new-task'];
const UNREPLACED_STEPS: StoryStep[] = ['task-fails', 'new-task'];
const LOOP_STEPS: StoryStep[] = ['task-fails', 'restart-delay', 'crash-loop'];

/** The real time, in milliseconds, for reading each caption, and the simulated seconds that its phase takes. */
const FAILED = { readMs: 3500, seconds: 0.08 };
const DELAY = { readMs: 3600, seconds: 5.4 };
const VERIFYING = { readMs: 2400, seconds: 3 };

interface Exit {
  record: TaskRecord;
  failure: Failure;
}

export const exitStories: StoryDetector = (situation, found) =>
  situation.snapshot.services.flatMap((service) => {
    const loop = found.get(service.id, 'crash-loop');
    if (loop) return canStartStory(loop.since, situation) ? loopStory(loop) : [];
    const reported = exitsToReport(service, situation);
    const earlier = killsOf(service, situation).filter(
      ({ record }) => !reported.some((exit) => exit.record === record),
    );
    return [
      ...reported.flatMap((exit) => exitStory(exit, service, situation, found) ?? []),
      ...earlier.map((kill) => dormantStory(kill, situation)),
    ];
  });

function exitStory(exit: Exit, service: ServiceView, situation: Situation, found: FindingSet): DetectedStory | null {
  const { failure, record } = exit;
  // The story of an update covers the failures of its own tasks.
  if (!canStartStory(failure, situation) || (failure.kind !== 'killed' && found.get(service.id, 'update-running')))
    return null;
  const status = situation.hasLeader ? statusOf(exit, service, situation, found) : null;
  // An update may have created the slot's next task already, and then nothing is restarted.
  const last = record.slot.at(-1);
  const hasEarlierSuccessor = last !== record && isAfter(failure, last?.created);
  if (!status || (hasEarlierSuccessor && !('stuck' in status))) return dormantStory(exit, situation);
  return {
    ...baseOf(exit, situation),
    isResumed: successorsOf(record).some(({ unfit }) => unfit),
    steps: 'stuck' in status && !isAfter(last?.created, failure) ? UNREPLACED_STEPS : STEPS,
    findings: [found.get(service.id, 'task-failed')],
    ...status,
  };
}

function baseOf({ record, failure }: Exit, situation: Situation): StoryBase {
  const isKilled = failure.kind === 'killed';
  return {
    trigger: failure,
    action: isKilled ? failure : null,
    actions: isKilled ? [{ kind: 'kill', name: nameOfRecord(record, situation) }] : [],
    steps: STEPS,
    findings: [],
  };
}

/** Returns a story without a caption of its own, which only takes part in a joint story of overlapping changes. */
function dormantStory(exit: Exit, situation: Situation): DetectedStory {
  const { record, failure } = exit;
  return { ...baseOf(exit, situation), lastsUntil: filledAt([record], new Set([record]), failure) };
}

/** Returns all recent kills, because a kill stays part of a joint story after its slot has a new task. */
function killsOf(service: ServiceView, situation: Situation): Exit[] {
  if (isJob(service)) return [];
  return [...(situation.historyOf(service)?.failedSlots ?? [])].flat().flatMap((record) => {
    const { failure } = record;
    return failure?.kind === 'killed' && canStartStory(failure, situation) ? { record, failure } : [];
  });
}

function loopStory(loop: FindingEntry<'crash-loop'>): DetectedStory {
  const { since } = loop;
  const { task, exitCode } = loop.figures;
  return {
    trigger: since,
    action: null,
    actions: [],
    steps: LOOP_STEPS,
    findings: [loop],
    ended: since,
    stuck: { at: 'crash-loop', finding: loop },
    outcome: { is: 'container', task, exitCode, node: null, problem: problemOf(loop) },
  };
}

/**
 * Picks the exits that get a story. Every kill (by a command or fault) does. Unless a kill is still unresolved, so does
 * one more exit: the oldest unresolved one, or else the latest.
 */
function exitsToReport(service: ServiceView, situation: Situation): Exit[] {
  const record = situation.historyOf(service);
  if (!record || record.failedSlots.size === 0 || isJob(service)) return [];
  const isExit = ({ failure }: Exit): boolean => failure.kind === 'exited' || failure.kind === 'killed';
  const unresolved = situation.failuresOf(service).filter(isExit);
  const newest = (exits: Exit[]): Exit | undefined => exits.toSorted((a, b) => b.failure.id - a.failure.id)[0];
  const latestPerSlot = [...record.failedSlots].flatMap((slot): Exit | [] => {
    // Once a slot has moved on by more than one task, its failure is no longer the reason for its present task.
    const failed = slot.slice(-2).findLast(({ failure }) => failure);
    return failed?.failure && latest([failed.failure, record.specChanged]) === failed.failure
      ? { record: failed, failure: failed.failure }
      : [];
  });
  const isKill = ({ failure }: Exit): boolean => failure.kind === 'killed';
  const other = unresolved.some(isKill) ? undefined : (unresolved[0] ?? newest(latestPerSlot.filter(isExit)));
  const exits = [...[...unresolved, ...latestPerSlot].filter(isKill), ...(other ? [other] : [])];
  return [...new Map(exits.map((exit) => [exit.record, exit])).values()];
}

/**
 * Returns the story's end or its current step, testing the latest stage first: stuck, recovered, new task running, new
 * task starting, and not yet replaced. Null means that there is nothing to show.
 */
function statusOf(
  { record, failure }: Exit,
  service: ServiceView,
  situation: Situation,
  found: FindingSet,
): InProgress | Ended | null {
  const task = nameOfRecord(record, situation);
  const { exitCode } = failure;
  const progress = slotProgress([record], new Set([record]), situation, found);
  const { unfilled, pending, lastStart } = progress;
  const [starting] = progress.starting;
  const [started] = progress.started;
  const isUndecided = unfilled > 0 && failure.kind !== 'killed';
  const obstacle = progress.obstacle ?? (isUndecided ? found.get(service.id, 'not-restarted') : undefined);
  if (obstacle)
    return {
      // A further exit of a service that is stuck already is no news, unless the user caused it.
      ended: failure.kind === 'killed' ? failure : obstacle.since,
      stuck: { at: 'new-task', finding: obstacle },
      outcome: { is: 'container', task, exitCode, node: null, problem: problemOf(obstacle) },
    };
  const isUnresolved = situation.failuresOf(service).some((one) => one.record === record);
  if (started && lastStart && !isUnresolved)
    return {
      ended: lastStart,
      toldAt: lastStart.at + SETTLES_WITHIN,
      outcome: { is: 'container', task, exitCode, node: started.machine, problem: null },
    };
  if (situation.now - failure.at > STALLED_AFTER || !isUnresolved) return null;
  if (started)
    return {
      step: 'new-task',
      cause: started.lastEvent,
      since: lastStart?.at,
      phase: { is: 'verifying', ...taskNameFields([started]) },
      pacing: schedulingPacing(`verifying ${failure.id}`, VERIFYING.readMs, VERIFYING.seconds),
    };
  if (starting)
    return (
      healthCheckStep([starting], 'new-task', failure.id, situation) ?? {
        step: 'restart-delay',
        cause: starting.lastEvent,
        since: reachedAt('assigned', [starting], situation),
        phase: { is: 'restart-delay', placement: placementOf(starting), isDelayed: isDelayed([starting]) },
        pacing: schedulingPacing(`restart-delay ${failure.id}`, DELAY.readMs, DELAY.seconds, true),
      }
    );
  if (unfilled + pending.length === 0 || found.absenceOf(record.nodeId)) return null;
  return {
    step: 'task-fails',
    cause: failure.id,
    phase: { is: 'task-failed', task, node: record.node ?? '', exitCode },
    pacing: schedulingPacing(`task-failed ${failure.id}`, FAILED.readMs, FAILED.seconds),
  };
}
