/**
 * Holds back a lesson's hints, goal notes and warnings until the learner's action has settled. Slow motion shows
 * transient states, such as a service that has no port yet, which are no mistakes. A story is the narration of one
 * action, and ends with a recap.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StepState } from './step-watch.ts';

/**
 * A command that outlasts its story by this much, such as `watch`, is not awaited. Docker verifies services for 5 s.
 */
const COMMAND_TIMEOUT: Micros = 8_000_000;
/** A story that still runs this long after the last action counts as stuck. Elections and rescheduling take less. */
const STORY_TIMEOUT: Micros = 90_000_000;

/**
 * Returns true if the last command has ended and the story has reached its recap, or if either is stuck.
 * `runningSince` is when that command began, or null if it has ended.
 */
export function hasSettled(
  { now, story, lastAction }: Pick<Snapshot, 'now' | 'story' | 'lastAction'>,
  runningSince: Micros | null,
): boolean {
  if (story && story.phase.is !== 'recap') return now - (lastAction?.at ?? story.startedAt) >= STORY_TIMEOUT;
  if (runningSince === null) return true;
  const recap = story?.phase.is === 'recap' && story.phase.endedAt >= runningSince ? story.phase : null;
  // The command still runs. It is awaited unless a problem has blocked the story, or the timeout has passed.
  return Boolean(recap?.blockedBy) || now - (recap?.endedAt ?? runningSince) >= COMMAND_TIMEOUT;
}

/**
 * Returns the state to show after `shown`. Before the action has settled, no hint or note appears. One that is already
 * there stays for as long as it is true, because the learner may be following it.
 */
export function withSettledFeedback(next: StepState, shown: StepState, isSettled: boolean): StepState {
  // Before the learner has acted, every note would only say that nothing has been done.
  const { seen = [], checking = [] } = next.hasActed ? next : {};
  if (isSettled) return { ...next, seen, checking };
  return {
    ...next,
    hint: next.hint === shown.hint || next.foul ? next.hint : null,
    seen: seen.map((note, index) => (note === shown.seen?.[index] ? note : '')),
    checking: [],
  };
}
