/**
 * The record that the worker keeps of a story, and the phases that it derives from that record and a snapshot. Records
 * are immutable.
 */
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryOutcome, StoryPhase, StoryStep } from '../../protocol/story.ts';
import type { PaceChange } from '../../protocol/worker-messages.ts';
import { StoryTasks } from './story-tasks.ts';

export const SECOND: Micros = 1_000_000;

/** An event, reduced to its place in the trace. */
export interface EventRef {
  id: EventId;
  at: Micros;
}

export const eventRefOf = ({ id, at }: EventRef): EventRef => ({ id, at });

export interface StoryBase {
  trigger: EventRef;
  /** The latest event that moved the story on. */
  progress: EventRef;
  /** Shared by the story's successive records. */
  tasks: StoryTasks;
}

/** How fast time should pass during a phase, so that its caption can be read and its wait is not sat through. */
export interface Pacing {
  /** Changes when there is a new caption to read. */
  key: string;
  /** Wall time that the caption needs. */
  readMs: number;
  /** Virtual time that the phase is expected to take. It is spread over `readMs`. */
  span: Micros;
  /** When the phase ends, if that is known. */
  until?: Micros;
  /** The phase waits for a timer, so whatever is left of it after `readMs` is skipped. */
  isWait?: boolean;
  /** The phase shows votes, which are slowed down at any speed. */
  isVote?: boolean;
  /** The switch that allows slow motion in this phase. */
  change: Extract<PaceChange, 'elections' | 'scheduling'>;
}

interface Progress {
  steps: StoryStep[];
  nodes?: string[];
  cause: EventId;
}

export interface Ongoing extends Progress {
  step: StoryStep;
  phase: StoryPhase;
  /** Absent for a phase that passes too quickly to matter. */
  pacing?: Pacing;
}

export interface Finished extends Progress {
  outcome: StoryOutcome;
  /** The step at which the story got stuck, if it did. */
  stuckAt?: StoryStep | undefined;
  endedAt: Micros;
}

/** Where a story stands in a snapshot. Null: its subject is gone, and there is nothing left to tell. */
export type Reading = Ongoing | Finished | null;

/** Whole seconds, or tenths for short durations. */
export function toSeconds(duration: Micros): number {
  const seconds = Math.max(0, duration) / SECOND;
  return seconds < 3 ? Math.ceil(seconds * 10) / 10 : Math.round(seconds);
}

/** The id of the event's first object of this kind. */
export function objectId({ objects }: TraceEvent, kind: 'task' | 'service'): string | undefined {
  return objects.find((ref) => ref.startsWith(`${kind}:`))?.slice(kind.length + 1);
}

/** `events` are the trigger and what followed it up to the snapshot. */
export function beginStory(trigger: TraceEvent, events: readonly TraceEvent[], snapshot: Snapshot): StoryBase {
  const created = new Set<string | undefined>();
  for (const event of events)
    if (event.kind === 'task.created' && event.id > trigger.id) created.add(objectId(event, 'task'));
  const old = created.size > 0 ? snapshot.tasks.filter(({ id }) => !created.has(id)) : snapshot.tasks;
  return { trigger: eventRefOf(trigger), progress: eventRefOf(trigger), tasks: new StoryTasks(old) };
}
