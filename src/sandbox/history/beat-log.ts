/**
 * Records the beats of one branch of the history, for the time bar. A beat (`protocol/beat.ts`) is a span of time with
 * one caption. The log observes the simulation and samples it after notable events. The times of the samples follow
 * from the simulation alone, so playing, advancing and opening a link give the same beats.
 *
 * A story narrates one action and its effects. A highlight is a message or scheduling decision that the page labels,
 * and a stretch is a group of highlights of one topic that overlap in time.
 */

import type { SelectedStory } from '../../diagnosis/select-story.ts';
import { stepSpan } from '../../diagnosis/stories/step-span.ts';
import type { Observer } from '../../engine/cluster.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { type Beat, type BeatStory, NO_BEATS } from '../../protocol/beat.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import { type Highlight, isOfLog } from '../../protocol/highlight.ts';
import type { World } from '../simulation/world.ts';
import { concernsStories, diagnose } from '../simulation/world-diagnosis.ts';
import { beatStoryOf } from './beat-story.ts';

const NEVER = Number.POSITIVE_INFINITY;
/** A story's phase can end without an event, so the cluster is sampled this often while one is in progress. */
const SAMPLE_PERIOD = { usual: 1_000_000, large: 5_000_000 } as const;
/** A sample costs a snapshot, so each kind of event gets only this many after an input: fewer in a larger cluster. */
const SAMPLE_BUDGET = { least: 3, most: 60, timesClusterSize: 4000 } as const;
/** A kind of event that has not occurred for this long gets a new budget of samples. */
const BUDGET_RESET_TIME: Micros = 30_000_000;
/**
 * Every request renews those budgets, and a stack is hundreds of requests. So samples are also paid for with virtual
 * time: `perRow` for each service and task, up to `most`. Unused time is saved up to `saved`, and a fault grants all of
 * that. A sample that cannot be paid for is put off, which makes beats coarser but loses no story.
 */
const SAMPLE_PRICE = { perRow: 800, most: 200_000, saved: 3_000_000 } as const;
/** Beyond this number, the older half is forgotten. */
const MAX_BEATS = 4000;

export class BeatLog implements Observer {
  /** When the next sample is due. The engine then calls `look`. */
  dueAt: Micros;
  readonly #world: World;
  #beats: readonly Beat[];
  readonly #budgets = new Map<string, { samplesLeft: number; seenAt: Micros }>();
  /** When the story is next diagnosed. A sample before that may be only for the highlights, which cost nothing. */
  #storyDueAt: Micros;
  /** The virtual time that has been spent on samples ends here. */
  #paidUntil: Micros = -NEVER;
  #diagnosed: SelectedStory = { story: null, pacing: null };

  /** `earlier` are the beats of the parent branch. */
  constructor(world: World, earlier = NO_BEATS) {
    this.#world = world;
    this.#beats = earlier.filter(({ at }) => at < world.now);
    this.dueAt = this.#storyDueAt = earlier.length > 0 ? world.now : NEVER;
    world.observer = this;
  }

  /** Returns the log of a branch that forks from this one. */
  continuedIn(world: World): BeatLog {
    const log = new BeatLog(world, this.beats);
    if (this.#world.observer !== this) log.stop();
    return log;
  }

  /** Records no more beats, here or in later branches. */
  stop(): void {
    this.#world.observer = null;
    this.dueAt = NEVER;
  }

  /** Oldest first; the same list while nothing has changed. A beat that begins at the live end may still change. */
  get beats(): readonly Beat[] {
    if (this.dueAt <= this.#world.now) this.#sample();
    return this.#beats;
  }

  /** Makes a sample due if the event may change the story, and its kind has samples left. */
  noteEvent(event: TraceEvent): void {
    const { kind, at } = event;
    if (kind === 'input.fault' || kind === 'input.request') this.#budgets.clear();
    if (kind === 'input.fault') this.#paidUntil = -NEVER;
    const affordableAt = Math.max(at, this.#paidUntil);
    const isDue = this.#storyDueAt <= affordableAt || (this.dueAt <= at && this.#hasTimeToSpare);
    if (isDue || !concernsStories(event, Boolean(this.#beats.at(-1)?.story))) return;
    let budget = this.#budgets.get(kind);
    if (!budget || at - budget.seenAt > BUDGET_RESET_TIME) {
      const samplesLeft = Math.max(
        SAMPLE_BUDGET.least,
        Math.min(SAMPLE_BUDGET.most, SAMPLE_BUDGET.timesClusterSize / this.#world.size),
      );
      this.#budgets.set(kind, (budget = { samplesLeft, seenAt: at }));
    }
    budget.seenAt = at;
    if (budget.samplesLeft-- <= 0) return;
    this.#storyDueAt = affordableAt;
    this.dueAt = Math.min(this.dueAt, affordableAt);
  }

  noteHighlight({ topic }: Highlight): void {
    if (!isOfLog(topic)) this.dueAt = this.#world.now;
  }

  look(): void {
    const { now, isLarge } = this.#world;
    const { highlights, price } = this.#sample();
    const firstOf = (times: Micros[]): Micros => Math.min(...times.filter((time) => time > now).map(Math.ceil));
    if (price !== null) {
      this.#paidUntil = Math.max(this.#paidUntil, now - SAMPLE_PRICE.saved) + price;
      const period = isLarge ? SAMPLE_PERIOD.large : SAMPLE_PERIOD.usual;
      const ends = this.#beats.at(-1)?.story ? [this.#diagnosed.pacing?.until ?? NEVER, now + period] : [];
      this.#storyDueAt = Math.max(this.#paidUntil, firstOf(ends));
    }
    this.dueAt = firstOf([this.#storyDueAt, ...highlights.map(({ until }) => until)]);
  }

  /** While this is true, a sample for a highlight also updates the story. */
  get #hasTimeToSpare(): boolean {
    return this.#paidUntil <= this.#world.now - SAMPLE_PRICE.saved / 2;
  }

  /** Samples the cluster, and records a beat. `price` is null if the story is still that of an earlier sample. */
  #sample(): { highlights: Highlight[]; price: Micros | null } {
    const world = this.#world;
    let price: Micros | null = null;
    if (this.#storyDueAt <= world.now || this.#hasTimeToSpare) {
      const snapshot = world.snapshot();
      this.#diagnosed = diagnose(world, snapshot);
      price = Math.min(SAMPLE_PRICE.most, SAMPLE_PRICE.perRow * (snapshot.services.length + snapshot.tasks.length));
    }
    const highlights = world.highlights.filter(({ topic }) => !isOfLog(topic));
    this.#record(world.now, beatStoryOf(this.#diagnosed), highlights, this.#diagnosed);
    return { highlights, price };
  }

  /** Appends a beat if a new one begins now. A second sample at the same time replaces the beat of the first. */
  #record(now: Micros, story: BeatStory | null, highlights: readonly Highlight[], diagnosed: SelectedStory): void {
    const last = this.#beats.at(-1);
    const settled = last?.at === now ? this.#beats.slice(0, -1) : this.#beats;
    const next = beatAfter(settled.at(-1), now, story, highlights);
    const isNewStep = story?.step !== settled.at(-1)?.story?.step;
    const lasted = next && isNewStep && this.#lastStepDuration(settled, diagnosed);
    const beat = lasted ? { ...next, lasted } : next;
    if (!beat) this.#beats = settled;
    else if (!deepEqual(beat, last))
      this.#beats = [...(settled.length < MAX_BEATS ? settled : settled.slice(MAX_BEATS / 2)), beat];
  }

  /** Returns how long the previous step took, or null if another story has cut it off or it is shown a second time. */
  #lastStepDuration(beats: readonly Beat[], { story }: SelectedStory): Micros | null {
    const last = beats.at(-1)?.story;
    if (!last || last.trigger !== story?.trigger || last.step === 'takeover') return null;
    const span = stepSpan(story, last.step, (id) => this.#world.event(id));
    const first = beats[beats.findLastIndex((beat) => beat.story?.step !== last.step) + 1]!;
    return span && span[1].at >= first.at ? span[1].at - span[0].at : null;
  }
}

/** Returns the beat that begins at this time, or null if the previous one goes on. */
function beatAfter(
  before: Beat | undefined,
  at: Micros,
  story: BeatStory | null,
  highlights: readonly Highlight[],
): Beat | null {
  const stretch = highlights[0]?.stretch;
  const isNewStretch = stretch !== before?.highlight?.stretch;
  const isNewCaption = story?.caption !== before?.story?.caption || story?.step !== before?.story?.step;
  // A part can join, or catch up with the current step, and leave the caption as it is.
  if (!isNewStretch && !isNewCaption && deepEqual(story?.joint?.names, before?.story?.joint?.names)) return null;
  // A relayed message covers only a `share` of its way in one highlight, so its time is scaled to the whole way.
  const spans = highlights.filter((one) => one.stretch === stretch).map(({ until, share }) => (until - at) / share);
  const [first] = highlights;
  const highlight = first ? { topic: first.topic, stretch: first.stretch, span: Math.max(...spans) } : null;
  const midway = at + Math.floor(Math.min(...spans) / 2);
  // Previous and Next pause while new messages are in mid-flight, or else where a new caption begins.
  if (first && isNewStretch) return { at, story, highlight, stop: midway };
  return { at, story, highlight, stop: isNewCaption ? at : null };
}
