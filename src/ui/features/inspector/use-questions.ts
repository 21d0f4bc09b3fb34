/** Fetches an object's events from the worker, and derives the questions that the Why tab can answer from them. */
import { useCallback, useMemo } from 'react';
import { isKeyEvent } from '../../../diagnosis/facts/key-events.ts';
import { laneOf } from '../../../diagnosis/facts/lanes.ts';
import { type Inspected, objectsOf } from '../../../diagnosis/why/inspected.ts';
import { type Question, questionsOf } from '../../../diagnosis/why/questions/questions.ts';
import { mergeChains } from '../../../diagnosis/why/why-chain.ts';
import type { EventId, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import { eventsShown, subscribeToEvents, useCluster } from '../../state/cluster-store.ts';
import { useThrottled } from '../../state/hooks.ts';
import { fetchEvents } from '../../state/worker-client.ts';
import { useLoaded } from './use-loaded.ts';

export interface QuestionState {
  /** The object's events, oldest first. */
  own: readonly TraceEvent[];
  questions: readonly Question[];
  /** False until the worker has answered. */
  isLoaded: boolean;
}

const MAX_OBJECT_EVENTS = 4000;
/** Only this many of the newest events are searched for changes to the object. */
const RECENT_EVENTS = 2000;
const REFRESH_MS = 300;
const noEvents: readonly TraceEvent[] = [];

/** The caller is remounted for each selection. While `isShown` is false, nothing is fetched or derived. */
export function useQuestions(inspected: Inspected, isShown: boolean): QuestionState {
  // Going through a string keeps `objects` the same array for as long as its contents are equal.
  const key = objectsOf(inspected).join(' ');
  const objects = useMemo(() => (key ? (key.split(' ') as ObjectRef[]) : []), [key]);
  const readNewest = useCallback(() => newestEventAbout(eventsShown(useCluster.getState()), objects), [objects]);
  const newestEventId = useThrottled(subscribeToEvents, readNewest, REFRESH_MS);
  const fetchOwn = () => Promise.all(objects.map((object) => fetchEvents({ object, limit: MAX_OBJECT_EVENTS })));
  // A change of `newestEventId` means that the object has new events.
  const own = useLoaded(() => (isShown ? fetchOwn().then(mergeChains) : null), [objects, newestEventId, isShown]);
  const state = useCluster.getState();
  const { snapshot } = state;
  const questions =
    isShown && own && snapshot ? questionsOf(inspected, { snapshot, events: eventsShown(state), own }) : [];
  return { own: own ?? noEvents, questions, isLoaded: own !== null };
}

/** Returns the id of the newest key event about these objects. Without objects, any Raft event counts. */
function newestEventAbout(events: readonly TraceEvent[], objects: readonly ObjectRef[]): EventId {
  const isAbout = (event: TraceEvent) =>
    objects.length === 0 ? laneOf(event.kind) === 'raft' : event.objects.some((ref) => objects.includes(ref));
  return events.slice(-RECENT_EVENTS).findLast((event) => isKeyEvent(event) && isAbout(event))?.id ?? 0;
}
