/** The types shared by the stories of a watched swarm. */
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { NodeView, ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import type { StoryStep, WatchedOutcome, WatchedPhase } from '../../../protocol/story.ts';
import type { EventRef } from '../../../worker/stories/story.ts';

/** The current state of a watched swarm. */
export interface SwarmReader {
  now(): Micros;
  nodes(): NodeView[];
  services(): ServiceView[];
  service(id: string): ServiceView | undefined;
  tasksOf(serviceId: string): TaskView[];
  /** When the service's latest update started and completed, by the leader's clock. */
  updateTimes(serviceId: string): { startedAt: Micros | null; completedAt: Micros | null };
}

interface Progress {
  steps: StoryStep[];
  nodes?: string[];
  cause: EventId;
}

/** Where a story stands. `step` is absent in an outcome that completes every step. Null: nothing is left to tell. */
export type Reading =
  | (Progress & { step: StoryStep; phase: WatchedPhase })
  | (Progress & { step?: StoryStep | undefined; outcome: WatchedOutcome })
  | null;

export interface Story {
  trigger: EventRef;
  read(swarm: SwarmReader): Reading;
}
