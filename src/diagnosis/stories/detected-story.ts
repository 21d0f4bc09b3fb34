/**
 * The types and helpers that all story detectors share. A story is one change of the cluster, such as a rolling update
 * or the loss of a node, which the caption shows step by step and then sums up in a recap. Detectors keep no state:
 * each derives its stories anew from the situation (a snapshot with its history) and the current findings.
 */
import type { EventId, Micros } from '../../protocol/events.ts';
import type { StoryAction, StoryOutcome, StoryPhase, StoryStep } from '../../protocol/story.ts';
import type { PaceChange } from '../../protocol/worker-messages.ts';
import { type EventRef, SECOND } from '../facts/history/event-ref.ts';
import type { Situation } from '../facts/situation/situation.ts';
import type { FindingEntry, FindingSet } from '../findings/rule.ts';

/** Detects the current stories of one kind. */
export type StoryDetector = (situation: Situation, found: FindingSet) => DetectedStory[];

export type DetectedStory = StoryBase & (InProgress | Ended | Dormant);

export interface StoryBase {
  /** The event that began the story. */
  trigger: EventRef;
  /** The latest command or fault in it. Null if it began by itself. */
  action: EventRef | null;
  /** Each command or fault, with the object that it affected. A story without any is never part of a joint story. */
  actions: StoryAction[];
  /** It was blocked, and has resumed by itself. Other stories in progress come first. */
  isResumed?: boolean;
  steps: StoryStep[];
  nodes?: string[];
  /** The findings that it is about. Their effects belong to it too. */
  findings: readonly (FindingEntry | undefined)[];
}

/** A story's current step. `phase` has the data for its text, and `cause` is the event that "Why?" opens. */
export interface InProgress {
  step: StoryStep;
  phase: StoryPhase;
  cause: EventId;
  /** When the step began. The default is the story's latest action. */
  since?: Micros | undefined;
  /** Absent for a phase that needs no pace of its own. */
  pacing?: Pacing;
}

export interface Ended {
  outcome: StoryOutcome;
  ended: EventRef;
  /** Set if the story cannot go on: the step that it has reached, and the problem that holds it there. */
  stuck?: { at: StoryStep; finding: FindingEntry } | undefined;
  /** When its last phase stopped being shown, if that is after `ended`. */
  toldAt?: Micros;
  /** Its duration, if a watched (real) swarm reports that better than the events do. */
  took?: Micros | undefined;
}

/** A story that waits for a leader or a node, or whose tasks another has taken over. It has no caption of its own. */
export interface Dormant {
  /** When it was last under way. While it still is, this is the time at which it would be abandoned. */
  lastsUntil: Micros;
  /** It has done all its steps, although its recap would not hold. */
  isDone?: boolean;
  outcome?: StoryOutcome;
}

export const isInProgress = <Story extends DetectedStory>(story: Story): story is Story & InProgress =>
  'phase' in story;
export const hasEnded = <Story extends DetectedStory>(story: Story): story is Story & Ended => 'ended' in story;

/** The stories of a loss, a return and a new leader share an outcome, and each fills in its own part. */
export const EMPTY_NODES_OUTCOME: Extract<StoryOutcome, { is: 'nodes' }> = {
  is: 'nodes',
  election: null,
  down: null,
  stillRunning: 0,
  unseated: null,
  moved: [],
  globalTasks: 0,
  problem: null,
  returned: [],
};

/** How fast simulated time passes during a phase, so that the caption can be read and long waits are skipped. */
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

/** How long a phase without a natural end is shown, in simulated and in real time. */
export const INTRO_SPAN = 3 * SECOND;
export const EXPLANATION_SPAN = 4 * SECOND;
/** A story in which nothing has happened for this long is no longer in progress. Its findings remain. */
export const STALLED_AFTER = 120 * SECOND;

/** Pacing for a phase about nodes whose start and end are known. */
export function timedPacing(key: string, since: Micros, until: Micros, readMs: number): Pacing {
  return { key, readMs, span: until - since, until, change: 'elections' };
}

/** Pacing for a phase about tasks that is expected to take `seconds`. */
export function schedulingPacing(key: string, readMs: number, seconds: number, isWait = false): Pacing {
  return { key, readMs, span: seconds * SECOND, isWait, change: 'scheduling' };
}

/** Returns true for an event that may begin a story, unlike those that set up the scenario. */
export const canStartStory = (ref: EventRef | null | undefined, { history }: Situation): ref is EventRef =>
  Boolean(ref && ref.id > history.quietUpTo);

/** Splits items into runs in which each began within `gap` of the one before. */
export function groupIntoBursts<Item>(
  items: readonly Item[],
  beganAt: (item: Item) => EventRef,
  gap: Micros,
): [Item, ...Item[]][] {
  const bursts: [Item, ...Item[]][] = [];
  for (const item of items.toSorted((a, b) => beganAt(a).id - beganAt(b).id)) {
    const burst = bursts.at(-1);
    if (burst && beganAt(item).at - beganAt(burst.at(-1) ?? item).at <= gap) burst.push(item);
    else bursts.push([item]);
  }
  return bursts;
}
