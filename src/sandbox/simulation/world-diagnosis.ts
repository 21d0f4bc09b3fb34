/**
 * Keeps one `Diagnosis` for each simulation, and feeds it the simulation's trace events. `diagnose` returns the
 * findings (problems) and the story for the present. A replay of the past is a simulation of its own, so it gets a new
 * diagnosis, built from its trace.
 */
import { Diagnosis, type DiagnosisResult } from '../../diagnosis/diagnosis.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { World } from './world.ts';

type Source = Pick<World, 'lastEventId' | 'formedAt' | 'requestsBetween' | 'event' | 'events'>;

const diagnoses = new WeakMap<Source, Diagnosis>();

/** Hands over new events at once, because the trace forgets the oldest ones during a long advance. */
export function noteEvents(world: Source, events: readonly TraceEvent[]): void {
  const diagnosis = diagnoses.get(world);
  for (const event of events) if (event.id === (diagnosis?.history.lastId ?? -1) + 1) diagnosis?.note(event);
}

/** `snapshot` must be of the simulation's present moment. */
export function diagnose(world: Source, snapshot: Snapshot): DiagnosisResult {
  let diagnosis = diagnoses.get(world);
  // A diagnosis that is missing, or has missed events, is rebuilt from the events that the trace still has.
  if (!diagnosis || !catchUp(diagnosis, world)) {
    diagnosis = new Diagnosis({
      countRequests: (from, to) => world.requestsBetween(from, to),
      events: () => world.events(),
    });
    diagnosis.history.quietUpTo = world.formedAt;
    for (const event of world.events()) {
      // If the trace has dropped its oldest events, the snapshot's tasks stand in for them.
      if (diagnosis.history.lastId === 0 && event.id > 1) diagnosis.history.adopt(snapshot.tasks, event);
      diagnosis.note(event);
    }
    diagnoses.set(world, diagnosis);
  }
  return diagnosis.of(snapshot);
}

/** Returns false if the trace no longer has the events in between. */
function catchUp(diagnosis: Diagnosis, world: Source): boolean {
  for (let id = diagnosis.history.lastId + 1; id <= world.lastEventId; id++) {
    const event = world.event(id);
    if (!event) return false;
    diagnosis.note(event);
  }
  return diagnosis.history.lastId === world.lastEventId;
}

const STARTS_STORY =
  /^(input\.(fault|request)|service\.|container\.exited|manager\.|daemon\.|swarm\.|node\.(state|availability|joined|updated|role))/;
const ADVANCES_STORY = /^(raft\.(election|vote|leader|stepped|member)|store\.commit|task\.state)/;

/** Returns true if the event may start a story (a narrated change), or, with `hasStory`, change the phase of one. */
export function concernsStories({ kind }: TraceEvent, hasStory: boolean): boolean {
  return STARTS_STORY.test(kind) || (hasStory && ADVANCES_STORY.test(kind));
}
