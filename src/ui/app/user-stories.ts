/**
 * Notifies a listener when the user's own command or fault starts a story, which is a sequence of events that the
 * caption narrates, such as a failover. Stories that the engine, a script or a replay starts are ignored.
 */
import { type EventId, isKind, type Micros, type TraceEvent } from '../../protocol/events.ts';
import type { StoryView } from '../../protocol/story.ts';
import { isPast, useCluster } from '../state/cluster-store.ts';
import { eventsAfter, eventWithId } from '../state/event-log.ts';
import { isRunningScript, onCommandRun, onFaultCaused } from '../state/worker-client.ts';

/** An action reaches the cluster, and its story begins, within this time. */
const TAKES_EFFECT_WITHIN: Micros = 5_000_000;

/** Calls the listener at most once for each command or fault. */
export function onUserStory(listener: (story: StoryView) => void): void {
  // The user's last action, until its story begins: the last event before it, and when to give up waiting.
  let action: { after: EventId; until?: Micros } | null = null;
  const noteAction = (): void => {
    action = isRunningScript() ? null : { after: useCluster.getState().snapshot?.eventCount ?? 0 };
  };
  onCommandRun(noteAction);
  onFaultCaused(noteAction);
  useCluster.subscribe((state, before) => {
    const { snapshot, events, sessionNumber } = state;
    if (!action || !snapshot || snapshot === before.snapshot) return;
    // The page lags behind the worker, so the time counts from the first snapshot after the action.
    action.until ??= snapshot.now + TAKES_EFFECT_WITHIN;
    const hasLeftLiveCluster = isPast(state) || sessionNumber !== before.sessionNumber;
    const isUserStory =
      !hasLeftLiveCluster && snapshot.story && followsInput(snapshot.story, events.list, action.after);
    if (isUserStory || hasLeftLiveCluster || snapshot.now > action.until) action = null;
    if (isUserStory) listener(snapshot.story!);
  });
}

/** Returns true if the story's chain of causes leads back to an input that came after the event `after`. */
function followsInput(story: StoryView, events: readonly TraceEvent[], after: EventId): boolean {
  const recent = eventsAfter(events, after);
  // A fault can join a story that is under way, and leave its trigger and its phase as they are.
  if (story.phase.is !== 'recap' && recent.some(isKind('input.fault', 'input.firewall'))) return true;
  return [story.trigger, story.cause].some((id) => {
    let event = eventWithId(recent, id);
    while (event && !event.kind.startsWith('input.')) event = eventWithId(recent, event.cause);
    return event !== undefined;
  });
}
