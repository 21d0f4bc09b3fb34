/** Keeps a story log for each branch of a simulation, and tells the story of the moment that is shown. */
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryView } from '../../protocol/story.ts';
import type { Branch, TimeTravel } from '../history/time-travel.ts';
import type { World } from '../simulation/world.ts';
import { SECOND } from './story.ts';
import { concernsStories, StoryLog, type StoryState } from './story-log.ts';

/** Some phases end without an event, so a story in progress is looked at this often. */
export const STORY_INTERVAL: Micros = SECOND / 2;

export class StoryTracker {
  readonly #travel: TimeTravel;
  readonly #snapshotOf: (world: World) => Snapshot;
  readonly #logs = new WeakMap<Branch, StoryLog>();
  #observedAt: Micros = 0;
  #view: StoryView | null = null;

  constructor(travel: TimeTravel, snapshotOf: (world: World) => Snapshot) {
    this.#snapshotOf = snapshotOf;
    this.#travel = travel;
    this.#logs.set(travel.branch, new StoryLog(travel.branch.world.snapshot()));
  }

  get #log(): StoryLog {
    const { branch } = this.#travel;
    let log = this.#logs.get(branch);
    if (!log) {
      log = new StoryLog(branch.world.snapshot());
      this.#logs.set(branch, log);
    }
    return log;
  }

  /** A story was in progress at the moment that was last told, or is at the newest one. */
  get hasStory(): boolean {
    return this.#travel.isPast ? this.#view !== null && this.#view.phase.is !== 'recap' : this.#log.hasStory;
  }

  /** Takes the newest events of the current branch. A snapshot is made only if they can matter. */
  observe(events: readonly TraceEvent[]): void {
    const { world } = this.#travel.branch;
    const log = this.#log;
    const isDue = log.hasStory && (events.length > 0 || Math.abs(world.now - this.#observedAt) >= STORY_INTERVAL);
    if (!isDue && !events.some((event) => concernsStories(event, false))) return;
    this.#observedAt = world.now;
    log.observe(events, this.#snapshotOf(world));
  }

  /** The current branch has just been forked from `parent`. */
  forkedFrom(parent: Branch): void {
    const { branch } = this.#travel;
    const log = this.#logs.get(parent)?.fork(branch.world.snapshot());
    if (log) this.#logs.set(branch, log);
  }

  /** The view stays the same object while it says the same, so that it is not sent again. */
  storyAt(snapshot: Snapshot): StoryState {
    const { view, pacing } = this.#log.storyAt(snapshot);
    if (view !== this.#view && JSON.stringify(view) !== JSON.stringify(this.#view)) this.#view = view;
    return { view: this.#view, pacing };
  }
}
