/**
 * Detects the fallback story for any command that has changed the managers' store, such as creating a secret. It has no
 * steps, only a recap (a closing summary in the caption), and yields to any story that follows from the change.
 */

import type { SpecChanges } from '../../../protocol/event-payloads.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { StoryOutcome } from '../../../protocol/story.ts';
import type { AcceptedChange } from '../../facts/history/change-history.ts';
import { type EventRef, isAfter } from '../../facts/history/event-ref.ts';
import { isUnderWay } from '../../facts/history/service-history.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import type { FindingSet } from '../../findings/rule.ts';
import { canStartStory, type StoryDetector } from '../detected-story.ts';
import { hasTaskProblem, SEEN_WITHIN, UPDATES_WITHIN } from '../recent-changes.ts';

export const acceptedStories: StoryDetector = (situation, found) => {
  const { history, hasLeader, isWatched, now } = situation;
  const changes = history.changes.latest.filter((accepted) => canStartStory(accepted, situation));
  const trigger = changes[0];
  const action = changes.at(-1);
  if (!trigger || !action || !hasLeader || isAfter(history.lastInput, action)) return [];
  // If the change may replace tasks, wait a moment to see whether an update begins.
  const updateWait = isWatched ? SEEN_WITHIN : UPDATES_WITHIN;
  const recapAt = action.at + (changes.some(mayReplaceTasks) ? updateWait : 0);
  if (now < recapAt || changes.some((accepted) => hasOwnStory(accepted, situation, found))) return [];
  const base = {
    trigger,
    action,
    actions: [],
    steps: ['stored' as const],
    findings: [],
    ended: action,
    toldAt: recapAt,
  };
  const effective = changes.filter(hasEffect);
  // A single change of a service gets a more detailed recap.
  const candidates = changes.length === 1 ? changes : effective;
  const only = candidates.length === 1 ? candidates[0] : undefined;
  if (only?.change.is === 'updated' && only.change.object === 'service')
    return [{ ...base, outcome: serviceOutcome(only, only.change.name, only.change.changes, recapAt, situation) }];
  // If the change has raised a finding (a detected problem or note), the caption shows that instead.
  if (found.all.some(({ origin, since, severity }) => (severity === 'note' ? since : origin).at >= trigger.at))
    return [];
  return [{ ...base, outcome: { is: 'accepted', changes: effective.map(({ change }) => change) } }];
};

/** Returns false for an empty update, as `docker stack deploy` makes for an unchanged service. */
const hasEffect = ({ change }: AcceptedChange): boolean =>
  change.is !== 'updated' || Object.keys(change.changes).length > 0;

function mayReplaceTasks({ change }: AcceptedChange): boolean {
  if (change.is !== 'updated' || change.object !== 'service') return false;
  const { newTemplate = false, settings = [] } = change.changes;
  return newTemplate || settings.some(({ setting }) => setting === 'ports' || setting === 'endpoint-mode');
}

/** Returns true if another detector covers the change, as for a drain, a promotion, scaling or an update. */
function hasOwnStory(accepted: AcceptedChange, situation: Situation, found: FindingSet): boolean {
  const { change, serviceId = '' } = accepted;
  if (change.is === 'updated' && change.object === 'node')
    return change.changes.role !== undefined || change.changes.availability?.to === 'drain';
  if (change.object !== 'service' || change.is === 'removed') return false;
  const row = situation.serviceWithId(serviceId);
  if (change.is !== 'updated' || change.changes.replicas || !row || isJob(row) || hasTaskProblem(row.id, found))
    return true;
  const { update } = situation.historyOf(row) ?? {};
  return !isAfter(accepted, update?.stateSet) || isUnderWay(update?.state);
}

/** Sums up a service's change that replaced no task. A global service may still have gained or lost some by `until`. */
function serviceOutcome(
  accepted: AcceptedChange,
  service: string,
  changes: SpecChanges,
  until: Micros,
  situation: Situation,
): StoryOutcome {
  const row = situation.serviceWithId(accepted.serviceId);
  const follows = (ref: EventRef | null): boolean => ref !== null && isAfter(ref, accepted) && ref.at <= until;
  const slots = (row?.mode === 'global' && situation.historyOf(row)?.slots.values()) || [];
  const last = [...slots].flatMap((slot) => slot.slice(-1));
  const stopped = last.filter((task) => follows(task.stopped) && !task.failure).length;
  const added = last.filter((task) => task.opensSlot && follows(task.created)).length;
  const cost = situation.snapshot.taskLoads?.find((load) => load.service === accepted.serviceId)?.cost;
  return {
    is: 'changed',
    service,
    changes,
    ...(cost && { cost }),
    ...(stopped > 0 && { stopped }),
    ...(added > 0 && { added }),
  };
}
